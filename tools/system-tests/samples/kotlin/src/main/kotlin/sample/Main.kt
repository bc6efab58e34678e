@file:JvmName("Main")

package sample

import com.google.common.collect.ImmutableSet
import io.synod.Command
import io.synod.CommandContext
import io.synod.Query
import io.synod.embedded.EmbeddedSynod
import java.lang.ref.Reference
import java.nio.file.Path
import java.util.concurrent.CompletableFuture
import java.util.concurrent.CopyOnWriteArrayList
import java.util.concurrent.TimeUnit
import java.util.logging.Level
import java.util.logging.Logger

enum class Coin { FRANC, EURO }

sealed interface Payment {
    data class Cash(val cents: Long, val coin: Coin = Coin.FRANC) : Payment

    data class Card(val receipt: Receipt, val notes: List<String> = emptyList()) : Payment

    data object Voucher : Payment

    companion object Gift : Payment
}

sealed class Status(val code: Int) {
    object Fresh : Status(0)

    object Open : Status(1)

    class Closed(val reason: String) : Status(2)
}

data class Entry(val payment: Payment, val status: Status) {
    val remarks = mutableListOf<String>()
}

data class Customer(val name: String = "nobody", val visits: MutableList<Long> = mutableListOf())

interface Total {
    @Command
    fun add(payment: Payment): Status

    @Query
    fun get(): Long

    @Query
    fun entries(): List<Entry>

    @Query
    fun tills(): Set<String>

    /** Returns how many commands this process has run, which shows whether it has loaded a snapshot. */
    @Query
    fun commandsRun(): Int
}

class InMemoryTotal : Total {
    private val worth = mapOf("voucher" to 100L, "gift" to 50L)
    private val coins = listOf(Coin.FRANC, Coin.EURO)
    private val customers = mutableMapOf<String, Customer>()
    private var entries: List<Entry> = emptyList()
    private var tills: Set<String> = ImmutableSet.of()
    private var status: Status = Status.Fresh

    @Transient
    private var commandsRun = 0

    override fun add(payment: Payment): Status {
        commandsRun++
        status = when (status) {
            Status.Fresh, Status.Open -> Status.Open
            is Status.Closed -> error("the till is closed")
        }
        entries = buildList {
            addAll(entries)
            add(Entry(payment, status).apply { remarks += "paid" })
        }
        customers.getOrPut("ann") { Customer("ann") }.visits += cents(payment)
        tills = ImmutableSet.of("west", "east", "north")
        CommandContext.emit(status)
        return status
    }

    private fun cents(payment: Payment): Long = when (payment) {
        is Payment.Cash -> payment.cents.also { check(payment.coin in coins) }
        is Payment.Card -> 150L.also { check(payment.receipt == Receipt.of(it)) }
        Payment.Voucher -> worth.getValue("voucher")
        Payment.Gift -> worth.getValue("gift")
    }

    override fun get(): Long {
        val total = entries.sumOf { cents(it.payment) }
        check(total == customers["ann"]?.visits.orEmpty().sum())
        return total
    }

    override fun entries() = entries

    override fun tills() = tills

    override fun commandsRun() = commandsRun
}

fun main(args: Array<String>) {
    // Java 26 would warn of each final field that this logger names.
    val finalFields = CopyOnWriteArrayList<String>()
    val logger = Logger.getLogger("io.synod.internal.state.StateField")
    logger.level = Level.FINE
    logger.setFilter { finalFields.add(it.message) }

    EmbeddedSynod.member(0, args[1]).directory(Path.of(args[0])).start().use { synod ->
        synod.replicate("total", Total::class.java, InMemoryTotal()).use { total ->
            check(total.read().commandsRun() == 0) { "the state was replayed, and not loaded from a snapshot" }
            check(total.read().get() == 0L || total.read().tills().toList() == listOf("west", "east", "north"))
            val event = CompletableFuture<Status>()
            total.listen(Status::class.java) { event.complete(it.value()) }

            val payments = listOf(Payment.Cash(200), Payment.Card(Receipt.of(150)), Payment.Voucher, Payment.Gift)
            payments.forEach { check(total.call().add(it) === Status.Open) }

            check(event.get(30, TimeUnit.SECONDS) === Status.Open)
            val entries = total.read().entries()
            check(entries[2].payment === Payment.Voucher && entries[3].payment === Payment.Gift)
            check(entries.all { it.status === Status.Open && it.remarks == listOf("paid") })
            println("total ${total.read().get()}")
            System.`in`.readAllBytes()
        }
    }
    check(finalFields.isEmpty()) { finalFields }
    Reference.reachabilityFence(logger)
}
