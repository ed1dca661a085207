#include "check/property.h"

#include "base/service.h"
#include "check/operations.h"

#include <string.h>

#define ADDRESS(name) &name,
static const property *const all[] = {PROPERTIES(ADDRESS) NULL};

bool is_later(moment_of_run a, moment_of_run b)
{
    return a.at > b.at || (a.at == b.at && a.record > b.record);
}

void take_later(moment_of_run *since, moment_of_run other)
{
    *since = is_later(other, *since) ? other : *since;
}

void finding_clear(finding *f)
{
    g_free(f->reason);
    for (size_t i = 0; i < REASON_PARTS; i++) {
        g_free(f->parts[i]);
    }
    *f = (finding){.verdict = VERDICT_HOLDS};
}

void finding_interrupt(finding *f)
{
    finding_clear(f);
    f->verdict = VERDICT_INCONCLUSIVE;
    f->reason = g_strdup("the check was interrupted");
    f->is_interrupted = true;
}

bool finding_keep_worse(finding *result, finding found)
{
    bool is_violation = found.verdict == VERDICT_VIOLATED;
    if (is_violation || result->verdict == VERDICT_HOLDS) {
        finding_clear(result);
        *result = found;
    } else {
        finding_clear(&found);
    }
    return is_violation;
}

run_end end_of_status(run_status status)
{
    return (run_end){.settled = status == RUN_DONE || status == RUN_SHORT,
                     .is_short = status == RUN_SHORT,
                     .cuts_event =
                         status == RUN_CHECK || status == RUN_CALLBACK || status == RUN_CRASH};
}

finding finding_at_end(run_end end, uint64_t since, int64_t at, GString *reason)
{
    bool is_certain = end.settled && !end.is_short;
    if (!is_certain) {
        g_string_append(reason, "; the run ended too early to decide");
    }
    return (finding){is_certain ? VERDICT_VIOLATED : VERDICT_INCONCLUSIVE, since, at,
                     g_string_free(reason, FALSE)};
}

const property *const *property_all(void)
{
    return all;
}

const property *property_find(const char *name)
{
    for (const property *const *p = all; *p; p++) {
        if (strcmp((*p)->name, name) == 0) {
            return *p;
        }
    }
    return NULL;
}

bool property_replaces(const property *p)
{
    const property *built_in = property_find(p->name);
    return built_in && built_in != p;
}

bool property_is_promised_by(const property *p, const dasim_algorithm *a)
{
    return a->promises && g_strv_contains(a->promises, p->name);
}

bool property_fits(const property *p, const dasim_algorithm *a)
{
    return p->operations ? operations_are_in(a, p->operations)
           : p->fits     ? p->fits(a)
                         : p->service && algorithm_provides(a, p->service);
}

uint32_t property_candidates(const world_config *config, const property *p)
{
    uint32_t promising = 0, fitting = 0;
    for (uint32_t i = 0; (p->service || p->operations || p->fits) && i < config->stack_size; i++) {
        const dasim_algorithm *a = config->stack[i].algorithm;
        promising |= (uint32_t)property_is_promised_by(p, a) << i;
        fitting |= (uint32_t)property_fits(p, a) << i;
    }
    uint32_t highest = stack_highest(config, promising | fitting);
    return (highest & promising) != 0 ? highest & promising : highest;
}

uint32_t property_component(const world_config *config, const property *p)
{
    uint32_t candidates = property_candidates(config, p);
    bool is_clear = candidates != 0 && !stack_are_several(candidates);
    return is_clear ? (uint32_t)__builtin_ctz(candidates) : STACK_MAX;
}

bool property_must_be_named(const property *p, const world_config *config)
{
    return p->operations || (p == &every_request_answered && config->answering == 0);
}

char *property_never_tested(const property *p, const world_config *config)
{
    bool leaves_out = p->knows_byzantine && config->byzantine.count > 0;
    return g_strdup_printf("never tested: there is no %s%s", p->subject,
                           leaves_out
                               ? " that counts; Byzantine nodes and their requests are left out"
                               : "");
}
