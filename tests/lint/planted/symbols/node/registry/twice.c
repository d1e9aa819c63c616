int twice_told = 2;
