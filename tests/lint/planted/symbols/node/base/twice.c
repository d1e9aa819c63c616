int twice_told = 1; /* PLANTED: twice_told is also in node/registry/twice.c */
