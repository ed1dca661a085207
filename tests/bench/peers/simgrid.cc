// PHOLD (../modules/phold.c) with actors and mailboxes of SimGrid, and latencies of 1 ms.
#include <ctime>
#include <iostream>
#include <random>

#include "simgrid/s4u.hpp"

namespace sg = simgrid::s4u;

static int nodes, job;
static long left;
static std::minstd_rand place(1);

static void PassOn() {
  sg::Mailbox::by_name(std::to_string(place() % nodes))->put_init(&job, 8)->detach();
}

static void Serve(sg::Mailbox *mine) {
  for (PassOn(); left > 0; left--, PassOn()) {
    mine->get<int>();
  }
  sg::Actor::kill_all();
}

int main(int count, char **words) {
  sg::Engine engine(&count, words);
  nodes = std::stoi(words[1]);
  left = std::stol(words[2]);
  auto *zone = sg::create_star_zone("all");
  for (int i = 0; i < nodes; i++) {
    auto *host = zone->create_host(std::to_string(i), 1e9);
    auto *link = zone->create_link("l" + std::to_string(i), 1e9)->set_latency(5e-4);
    zone->add_route(host->get_netpoint(), nullptr, nullptr, nullptr, {sg::LinkInRoute(link)});
    sg::Actor::create("a", host, Serve, sg::Mailbox::by_name(std::to_string(i)));
  }
  zone->seal();
  clock_t begin = clock();
  engine.run();
  std::cout << double(clock() - begin) / CLOCKS_PER_SEC * 1e9 / std::stod(words[2]) << std::endl;
}
