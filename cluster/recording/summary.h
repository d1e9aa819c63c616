/* summary: what a run showed, in sentences for somebody who was not there. */
#ifndef CLUSTER_RECORDING_SUMMARY_H
#define CLUSTER_RECORDING_SUMMARY_H

#include "cluster/recording/judged.h"

#define SUMMARY_LEN 2400

const char *summary_of(const struct judged *judged, char ret[SUMMARY_LEN]);

#endif
