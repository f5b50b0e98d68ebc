/**
 * Keys as text and as bytes: conversion in both directions, search for parts of keys, and the lookup of recently read entries by the text of
 * their keys.
 */
@NullMarked
package io.grapevine.cache.keys;

import org.jspecify.annotations.NullMarked;
