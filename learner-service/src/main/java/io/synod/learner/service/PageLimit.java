package io.synod.learner.service;

import io.synod.node.reading.PageRooms;
import io.synod.node.reading.ValuePages;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import org.springframework.web.servlet.HandlerInterceptor;

/** Gives each request its room among {@link PageRooms}, and takes it back when the answer is written. Thread-safe. */
final class PageLimit implements HandlerInterceptor {

    private static final String ROOM = PageLimit.class.getName();

    private final PageRooms rooms;

    PageLimit(int pagesMax) {
        rooms = new PageRooms(pagesMax);
    }

    ValuePages.Room roomOf(HttpServletRequest request) {
        if (request.getAttribute(ROOM) instanceof ValuePages.Room room) {
            return room;
        }
        ValuePages.Room room = rooms.newRoom();
        request.setAttribute(ROOM, room);
        return room;
    }

    @Override
    public void afterCompletion(
            HttpServletRequest request, HttpServletResponse response, Object handler, @Nullable Exception failure) {
        if (request.getAttribute(ROOM) instanceof ValuePages.Room room) {
            room.leave();
        }
    }
}
