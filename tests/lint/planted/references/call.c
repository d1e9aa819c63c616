/* PLANTED: field.h does not exist */
