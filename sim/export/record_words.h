/* Words for records that several formats draw as a text. They are not escaped. */
#ifndef DASIM_EXPORT_RECORD_WORDS_H
#define DASIM_EXPORT_RECORD_WORDS_H

#include "kernel/world.h"

#include <glib.h>

/* "REQUEST{clock=7}" */
void append_type_and_body(GString *text, const world *w, const record *r);
/* For a RECORD_LINKS: "links from n0 to all: cut", "links: partition{group=[0 0 1]}" */
void append_change_of_links(GString *text, const world *w, const record *r);

#endif
