/** The rover's motors and sensors. For a real robot, replace this line with your own. */

export * from 'roost/floor';
