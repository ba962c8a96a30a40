/**
 * The files that other layers may import, as patterns without `.ts`. Most layers list single files,
 * because an index would load all of its folder at each start of a member or a command.
 */
export const ENTRY_POINTS: Readonly<Record<string, readonly string[]>> = {
  'src/protocol': ['{index,fix,pad-guards}'],
  'src/roles': ['**/index', 'member/orders'],
  hardware: [
    'board/*',
    '{pad-body,robot-body,virtual}',
    'drivers/{battery-calibration,battery-curve,battery-gauge,contact,current,drive,led-patterns}',
    'gpio/binding',
    'link/{board-link,connection,dead-man-frames,firmata-link,frames,grants,guard,identity,io,open,outputs,pins,retry,serial-stream}',
    'pad/devices',
    'plug/{board,plug-pad}',
    'program/{dock-state-tracker,function-program,launch,link,messages,node-runtime,own-robot,process-link,program,program-pad,program-robot,read-report,report-keys,report-text,reported,session,socket-path}',
    'robot/{devices,motion}',
    'ros2/{battery-reader,board,dock-search,docking-interfaces,example-poses,nav2,ros2-body,rosbridge,servers,web-socket}',
    'serial/{all-sent,matching-port,open-port,port-errors,port-holder,write-at-once}',
  ],
  firmware: [
    '**/index',
    'config/choices',
    'library/{floor-link,open-board,scope,source-line,started-by,voltage}',
  ],
  monitor: [
    'viewer/*',
    'history/open',
    'host/{hub-role,new-fold,notify-targets,open-monitor,page-url,reply-timeout,watch-swarm}',
    'ingest/topic',
    'notify/{dead-mans-switch,notification,ntfy}',
    'page/build',
    'server/{acknowledge,commander,logbook-pages,logbook-requests,shut-down}',
    'top/{screen,state}',
    'view/{format,logbook,members,telemetry,view}',
    'web/{https,page-files,routes,tokens}',
  ],
  sim: ['**/index', 'plan/{compare,dispatcher}', 'tour/names'],
  tools: [
    '*/options',
    'cli/{arguments,disable-optimizers,errors,help,say,windows}',
    'release/build/{assets,bundle,checkout,kinds,layout,licenses,native,page,parts,prebuilt}',
    'robot/{action,runner}',
    'test/setup',
    'up/{broker,running-trial}',
  ],
};
