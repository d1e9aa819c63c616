/* raft_install: replaces a node's Raft folder by one that holds an image and nothing else.
 *
 * The new folder is built as FOLDER.installing. Then FOLDER becomes FOLDER.replaced, the new one
 * takes its name, and the old one is removed. So FOLDER is always the whole old state or the whole
 * new one; or it is missing, and raft_install_resume finishes the exchange. */
#ifndef NODE_RUNTIME_RAFT_RAFT_INSTALL_H
#define NODE_RUNTIME_RAFT_RAFT_INSTALL_H

#include "node/runtime/raft/raft_image.h"

#define RAFT_INSTALL_NEW   ".installing"
#define RAFT_INSTALL_OLD   ".replaced"
#define RAFT_INSTALL_ASIDE ".before-recovery"

/* Install the image, whose ids are those of `topology`. FOLDER need not exist; libraft must not
 * have it open.
 * Errors   ERR_IO  see errno; the next raft_install_resume leaves the old state or the new one */
MUST_CHECK enum err raft_install_image(const char *folder, const struct raft_image *image,
                                       const struct topology *topology);

/* Rename the folder, if it exists, to `aside`, in place of any earlier one.
 * Errors   ERR_IO  see errno */
MUST_CHECK enum err raft_install_set_aside(const char *folder, const char *aside);

/* Finish or discard an installation that was interrupted. Call it before looking at the folder.
 * Errors   ERR_IO  see errno */
MUST_CHECK enum err raft_install_resume(const char *folder);

#endif
