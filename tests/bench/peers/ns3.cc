// PHOLD (../modules/phold.c) with only the scheduler and the random variables of ns-3.
#include <ctime>
#include <iostream>
#include <vector>

#include "ns3/core-module.h"

using namespace ns3;

struct State {
  uint64_t jobs;
  unsigned char rest[56];
};
static std::vector<State> states;
static uint64_t left;
static Ptr<ExponentialRandomVariable> delay;
static Ptr<UniformRandomVariable> place;

static void Receive(uint32_t node) {
  State &my = states[node];
  my.rest[++my.jobs % sizeof my.rest]++;
  if (left-- == 0) {
    Simulator::Stop();
  }
  uint32_t to = place->GetInteger(0, states.size() - 1);
  Simulator::Schedule(NanoSeconds(int64_t(delay->GetValue(1e6, 0))), &Receive, to);
}

int main(int, char **words) {
  states.resize(std::stoul(words[1]));
  left = std::stoull(words[2]);
  delay = CreateObject<ExponentialRandomVariable>();
  place = CreateObject<UniformRandomVariable>();
  for (uint32_t i = 0; i < states.size(); i++) {
    Simulator::Schedule(NanoSeconds(int64_t(delay->GetValue(1e6, 0))), &Receive, i);
  }
  clock_t begin = clock();
  Simulator::Run();
  std::cout << double(clock() - begin) / CLOCKS_PER_SEC * 1e9 / std::stod(words[2]) << std::endl;
}
