export { findServer, installServer, prerequisitesOf, type ServerName } from './installation.js';
