/* PLANTED: is in no layer */
