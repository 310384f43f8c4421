// One accepted connection: its HTTP requests, and the WebSocket that it may become.
#pragma once

#include <chrono>
#include <string>

#include "nodes/board/http/budgets.hpp"
#include "nodes/board/http/connections.hpp"
#include "nodes/board/http/web.hpp"
#include "nodes/board/http/web_stream.hpp"

namespace vigie::board {

inline std::chrono::milliseconds ms(Millis time) { return std::chrono::milliseconds(time.value); }

/// What a connection needs of the server.
struct Server {
  explicit Server(WebSettings wanted);
  Server(const Server&) = delete;
  Server& operator=(const Server&) = delete;

  WebSettings settings;
  Connections connections;
  Budgets budgets;
};

/// Serves `stream` until it closes. `server` must outlive the stream's event loop.
void serve_connection(WebStream stream, Server& server, std::string from);

}  // namespace vigie::board
