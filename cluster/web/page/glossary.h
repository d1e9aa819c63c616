/* glossary: the terms that the docs list; CMakeLists.txt generates the source file from them. */
#ifndef CLUSTER_WEB_PAGE_GLOSSARY_H
#define CLUSTER_WEB_PAGE_GLOSSARY_H

/* Ends with a row of NULL. */
extern const struct glossary_row {
    const char *word, *text;
} glossary_rows[];

#endif
