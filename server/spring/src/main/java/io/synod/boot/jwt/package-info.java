/** Takes the JWTs of an OpenID provider as tokens. Nimbus parses them, and checks their signatures and claims. */
@NullMarked
package io.synod.boot.jwt;

import org.jspecify.annotations.NullMarked;
