import { supervisionContract } from '../../contracts/supervision/suite.ts';
import { ros2World } from '../../contracts/supervision/worlds/ros2.ts';
import { inCampaign } from '../../support/campaign.ts';

supervisionContract('ROS 2', ros2World('jazzy'));
inCampaign(() => {
  supervisionContract('ROS 2 Humble', ros2World('humble'));
  supervisionContract('TurtleBot 4', ros2World('turtlebot4'));
});
