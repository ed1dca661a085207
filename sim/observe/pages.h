/*
 * Fields of a memory that have one value for each page. Such a field is declared with one value for
 * each resource, and its help begins with "per page: ". The parameters `page_size` and
 * `object_size` say how many pages exist; the other values mean nothing.
 */
#ifndef DASIM_OBSERVE_PAGES_H
#define DASIM_OBSERVE_PAGES_H

#include "kernel/world.h"

bool field_is_per_page(const dasim_field *field);

/* 0 if the component has no pages. */
uint32_t objects_per_page(const world_config *config, uint32_t component);

/* The number of pages, if the field of this component has values per page; otherwise 0. */
uint32_t field_pages(const world_config *config, uint32_t component, const dasim_field *field);
/* The number of values of a field of the state or the stable storage, without those of pages that
 * do not exist. */
uint32_t field_real_count(const world_config *config, uint32_t component, const dasim_field *field);
/* As field_pages(), for the field that gives this role. */
uint32_t role_pages(const world_config *config, uint32_t component, const char *role);

/* The end of a message about a page that does not exist; %u is the last page. */
#define LAST_PAGE_WORDS "the last page is %u; object i is in page i // (page_size // object_size)"

#endif
