# PLANTED: rehome_low is in layer 2 and uses `high` of layer 2
cmake_minimum_required(VERSION 3.25)
project(planted LANGUAGES C)
include(${REHOME_CMAKE}/rehome.cmake)
rehome_library(high LAYER 2 SOURCES ${CMAKE_CURRENT_LIST_DIR}/empty.c)
rehome_library(low LAYER 2 SOURCES ${CMAKE_CURRENT_LIST_DIR}/empty.c USES high)
