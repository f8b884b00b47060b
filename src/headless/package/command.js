#!/usr/bin/env node
/** The former path of the `drydock` command. systemd units that were written before it moved still start this file. */
import '../../bin/command.js';
