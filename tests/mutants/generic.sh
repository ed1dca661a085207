# Generic properties, judged on algorithms in Lua that have a parameter for each bug.
judged=agreeing.lua

generic() # property, bugs that violate it...
{
    local property=$1 bug verdict log=$work/generic.log
    shift
    for bug in none "$@"; do
        verdict=violated
        [ $bug != none ] || verdict=holds
        "$DASIM" run "tests/mutants/$judged" --seed 1 --set "property=$property" \
            --set "bug=$bug" --set "verdict=$verdict" >"$log" 2>&1
        report $? "$judged with the bug '$bug': $property is $verdict" "$log"
    done
}
generic agreement stubborn fickle
generic uniform_agreement stubborn fickle
generic nodes_agree stubborn fickle
generic validity forges
generic termination deaf selfish
generic no_creation forges
generic no_duplication repeats hurries
generic reliable_delivery deaf selfish
generic uniform_delivery deaf selfish
generic fifo_order unsorted reverses
generic causal_order unsorted reverses
generic total_order unsorted hurries

# Snapshots. In the last two cases, money that is sent after the snapshot overtakes its MARKER. It
# arrives before the receiver has recorded its balance, or after it.
snapshot() # claim, status, sed script
{
    local log=$work/snapshot.log
    sed "$3" scenarios/textbook/snapshot_without_fifo.lua >"$work/snapshot.lua"
    "$DASIM" run "$work/snapshot.lua" --seed 1 >"$log" 2>&1 && grep -q "^  consistent_cut  *$2 " "$log"
    report $? "$1: consistent_cut is $2" "$log"
}
snapshot "channels in order" holds 's/param("fifo", false/param("fifo", true/'
snapshot "money arrives after the MARKER" violated ''
snapshot "money from after the snapshot" violated \
    's/at(0, request(0, "PAY"/at("1s", request(0, "PAY"/
     s/delay("MONEY", nth(1), "4s")/delay("MARKER", nth(1), "4s")/
     s/at("500ms", request(2, "SNAPSHOT"))/at(0, request(0, "SNAPSHOT"))/
     s/"nodes", 3/"nodes", 2/; /^assert(nodes/d'
snapshot "money from after the snapshot, taken for money in flight" violated \
    's/at(0, request(0, "PAY"/at("1s", request(0, "PAY"/
     s/delay("MONEY", nth(1), "4s")/delay("MARKER", nth(1), "4s")/
     s/at("500ms", request(2, "SNAPSHOT"))/at(0, request(0, "SNAPSHOT"), request(1, "SNAPSHOT"))/
     s/"nodes", 3/"nodes", 2/; /^assert(nodes/d'

# Services of Maelstrom: echoes, sets, transactions, ...
judged=counting.lua
generic echo_repeats deaf late
generic every_request_answered deaf mute
generic unique_ids forgets collides
generic atomic_register stale blind
generic polls_in_order forgets repeats
generic polls_catch_up truncates selfish
generic read_committed splits
generic snapshot_isolation splits misses
generic serializable splits misses
generic strictly_serializable splits misses
generic every_value_read loses forgets forges repeats
generic exact_sum selfish adds
