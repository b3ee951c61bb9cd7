<?php
/**
 * Removes the plugin's data from WordPress, and its webhook from the server. Comments keep their status.
 *
 * @package Ticketing
 */

declare( strict_types = 1 );

namespace Ticketing;

if ( ! defined( 'WP_UNINSTALL_PLUGIN' ) ) {
	exit;
}

require_once __DIR__ . '/ticketing-moderation.php';

/**
 * Removes the data of the current site.
 */
function uninstall_site(): void {
	$connection = Connection::load();
	if ( null !== $connection ) {
		$connection->disconnect();
	}
	Sync::unschedule();
	Connection::forget_items();
	foreach ( Site::OPTIONS as $option ) {
		delete_option( $option );
	}
}

/**
 * Removes the data of every site in the network, or of the only site.
 */
function uninstall(): void {
	if ( ! is_multisite() ) {
		uninstall_site();
		return;
	}
	$query = array(
		'fields' => 'ids',
		'number' => 0,
	);
	foreach ( (array) get_sites( $query ) as $site_id ) {
		switch_to_blog( (int) $site_id );
		uninstall_site();
		restore_current_blog();
	}
}

uninstall();
