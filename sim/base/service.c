#include "base/service.h"

const char *const known_services[] = {DASIM_APPLICATION, DASIM_MUTEX,   DASIM_ELECTION,
                                      DASIM_MEMORY,      DASIM_CHANNEL, DASIM_DETECTOR,
                                      DASIM_TRANSPORT,   NULL};

bool service_is(const char *service, const char *name)
{
    return service == name || (service && name && strcmp(service, name) == 0);
}

bool service_is_known(const char *service)
{
    uint32_t i = 0;
    while (known_services[i] && !service_is(known_services[i], service)) {
        i++;
    }
    return known_services[i] != NULL;
}

bool service_is_of_dasim(const char *service)
{
    return service_is_known(service) || service_is(service, LOG_SERVICE_NAME);
}

bool algorithm_provides(const dasim_algorithm *a, const char *service)
{
    bool found = service_is(a->provides, service);
    for (const char *const *also = a->also_provides; also && *also && !found; also++) {
        found = service_is(*also, service);
    }
    return found;
}

bool operation_belongs(const dasim_algorithm *a, const char *service, uint32_t op)
{
    bool has_one = a->also_provides == NULL || *a->also_provides == NULL;
    return has_one || service_is_known(service) == (op < DASIM_OWN);
}

/* The entry of `requests` or `indications` for this number; NULL: there is none. */
static const dasim_message *find_declared(const dasim_message *list, uint32_t op)
{
    for (uint32_t i = DASIM_OWN; list && list->name && i < op; i++) {
        list++;
    }
    return op >= DASIM_OWN && list && list->name ? list : NULL;
}

bool operation_completes(const dasim_algorithm *a, uint32_t indication, uint32_t request)
{
    const dasim_message *r = find_declared(a->requests, request);
    const dasim_message *i = find_declared(a->indications, indication);
    return r && i && i->answers && strcmp(i->answers, r->name) == 0;
}

bool operation_is_answer(const dasim_algorithm *a, uint32_t indication)
{
    const dasim_message *i = find_declared(a->indications, indication);
    return i && i->answers;
}

bool algorithm_has_answers(const dasim_algorithm *a)
{
    const dasim_message *o = a->indications;
    while (o && o->name && o->answers == NULL) {
        o++;
    }
    return o && o->name;
}

bool algorithm_has_storage(const dasim_algorithm *a)
{
    return a->stable_size || (a->stable && a->stable->name);
}

bool algorithm_has_timers(const dasim_algorithm *a)
{
    return a->timers && a->timers[0];
}

uint32_t operation_answers(const dasim_algorithm *a, uint32_t request)
{
    const dasim_message *r = find_declared(a->requests, request);
    uint32_t count = 0;
    for (const dasim_message *i = a->indications; r && i && i->name; i++) {
        count += i->answers && strcmp(i->answers, r->name) == 0;
    }
    return count;
}

const dasim_param *param_next_needed(const dasim_param *all, const char **needs)
{
    static const char separator[] = " and ";
    const char *name = *needs, *end = strstr(name, separator);
    size_t length = end ? (size_t)(end - name) : strlen(name);
    *needs = end ? end + strlen(separator) : NULL;
    while (all->name && (strncmp(all->name, name, length) != 0 || all->name[length] != '\0')) {
        all++;
    }
    return all;
}

bool algorithm_has_coordinator(const dasim_algorithm *a)
{
    bool has = false;
    for (const dasim_param *p = a->params; p && p->name; p++) {
        has |= strcmp(p->name, "coordinator") == 0;
    }
    return has && algorithm_provides(a, DASIM_MUTEX);
}
