# Runs a program that can tell systemd how it is: perl notify.pl PROGRAM ARGUMENT...
#
# What systemd listens at is a Unix datagram socket, and Node.js has none. It can write to one that is open and connected
# already, though. So this opens it and becomes the program, which finds it as ROOST_NOTIFY=DESCRIPTOR:PID. Without
# NOTIFY_SOCKET it just becomes the program. No module is loaded: that would take longer than all the rest.
# The numbers are those of Linux on arm64 and amd64.

my ($AF_UNIX, $SOCK_DGRAM, $F_SETFL, $O_NONBLOCK, $F_SETFD) = (1, 2, 4, 2048, 2);

sub connected {
    my ($address) = @_;
    $address =~ s/^@/\0/;    # an abstract one
    socket(my $socket, $AF_UNIX, $SOCK_DGRAM, 0) or return undef;
    connect($socket, pack('S a*', $AF_UNIX, $address)) or return undef;
    # Without it the program would stand still when systemd is busy.
    fcntl($socket, $F_SETFL, $O_NONBLOCK) or return undef;
    fcntl($socket, $F_SETFD, 0) or return undef;    # stays open when this becomes the program
    return $socket;
}

my $socket;
if (defined $ENV{NOTIFY_SOCKET}) {
    $socket = connected($ENV{NOTIFY_SOCKET});
    if (defined $socket) {
        $ENV{ROOST_NOTIFY} = fileno($socket) . ":$$";
    }
    else {
        print STDERR "<3>notify.pl: $ENV{NOTIFY_SOCKET}: $!; is this started by systemd?\n";
    }
}
exec { $ARGV[0] } @ARGV or print STDERR "<3>notify.pl: $ARGV[0]: $!\n";
exit 127;
