<?php
/**
 * Plugin Name:       Ticketing Moderation
 * Description:       Checks comments with your own ticketing server, and keeps its review queue in sync with WordPress.
 * Version:           1.2.0
 * Requires at least: 6.1
 * Requires PHP:      7.4
 * License:           Apache-2.0
 * Text Domain:       ticketing-moderation
 * Update URI:        false
 *
 * @package Ticketing
 */

declare( strict_types = 1 );

namespace Ticketing;

if ( ! defined( 'ABSPATH' ) ) {
	exit;
}

require_once __DIR__ . '/includes/class-api-error.php';
require_once __DIR__ . '/includes/class-authors.php';
require_once __DIR__ . '/includes/class-client.php';
require_once __DIR__ . '/includes/class-comment-column.php';
require_once __DIR__ . '/includes/class-connection.php';
require_once __DIR__ . '/includes/class-coverage.php';
require_once __DIR__ . '/includes/class-decisions.php';
require_once __DIR__ . '/includes/class-item.php';
require_once __DIR__ . '/includes/class-moderation-api.php';
require_once __DIR__ . '/includes/class-outbox.php';
require_once __DIR__ . '/includes/class-privacy.php';
require_once __DIR__ . '/includes/class-settings-page.php';
require_once __DIR__ . '/includes/class-site.php';
require_once __DIR__ . '/includes/class-submissions.php';
require_once __DIR__ . '/includes/class-sync.php';

/**
 * Registers the hooks. The plugin leaves comments alone until it is connected to a server, and on a copy of a site.
 */
function start(): void {
	$connection = Connection::load();
	$sync       = null;
	if ( null !== $connection && ! $connection->site->is_copy() ) {
		$api       = new Moderation_Api( $connection );
		$decisions = new Decisions();
		$outbox    = new Outbox( $connection, $api, $decisions );
		$sync      = new Sync( $connection, $api, $decisions, $outbox );

		$decisions->register();
		$outbox->register();
		$sync->register();
		( new Submissions( $connection, $api, $decisions ) )->register();
		( new Privacy( $api, $outbox ) )->register();
		( new Comment_Column() )->register();
	}
	( new Settings_Page( $connection, $sync ) )->register( plugin_basename( __FILE__ ) );
}

add_action( 'plugins_loaded', __NAMESPACE__ . '\start' );
register_deactivation_hook( __FILE__, array( Sync::class, 'unschedule' ) );
