<?php
/**
 * The configuration of the test site. The test passes its directory, database and URL in the environment.
 *
 * @package Ticketing
 */

declare( strict_types = 1 );

define( 'DB_NAME', getenv( 'SITE_DATABASE' ) );
define( 'DB_USER', 'root' );
define( 'DB_PASSWORD', '' );
define( 'DB_HOST', 'localhost:' . getenv( 'SITE_DIR' ) . '/db.sock' );
define( 'DB_CHARSET', 'utf8mb4' );
define( 'DB_COLLATE', '' );
if ( '' !== getenv( 'SITE_URL' ) ) {
	define( 'WP_HOME', getenv( 'SITE_URL' ) );
	define( 'WP_SITEURL', WP_HOME );
}
if ( false !== getenv( 'SITE_NETWORK' ) ) {
	define( 'MULTISITE', true );
	define( 'SUBDOMAIN_INSTALL', false );
	define( 'DOMAIN_CURRENT_SITE', getenv( 'SITE_NETWORK' ) );
	define( 'PATH_CURRENT_SITE', '/' );
	$_SERVER += array(
		'HTTP_HOST'   => DOMAIN_CURRENT_SITE,
		'REQUEST_URI' => PATH_CURRENT_SITE,
	);
}
define( 'WP_CONTENT_DIR', getenv( 'SITE_DIR' ) . '/wp-content' );
define( 'WP_DEFAULT_THEME', 'twentytwentyone' );
define( 'FS_METHOD', 'direct' );
define( 'DISABLE_WP_CRON', true );
define( 'WP_HTTP_BLOCK_EXTERNAL', true );
define( 'WP_ACCESSIBLE_HOSTS', '127.0.0.1' );
define( 'WP_DEBUG', true );
define( 'WP_DEBUG_DISPLAY', false );
define( 'WP_DEBUG_LOG', getenv( 'SITE_DIR' ) . '/debug.log' );

$table_prefix = 'wp_'; // phpcs:ignore WordPress.WP.GlobalVariablesOverride

require_once ABSPATH . 'wp-settings.php';
