# Runs a program with a connection to the systemd notification socket: perl notify.pl PROGRAM ARGUMENT...
#
# systemd listens on a Unix datagram socket. Node.js cannot open one, but can write to one that is already connected. This
# script connects the socket and executes the program, which finds it in ROOST_NOTIFY=DESCRIPTOR:PID. Without
# NOTIFY_SOCKET, it only executes the program. It loads no modules, because that would dominate its run time.
# The constants are those of Linux on arm64 and amd64.

my ($AF_UNIX, $SOCK_DGRAM, $F_SETFL, $O_NONBLOCK, $F_SETFD) = (1, 2, 4, 2048, 2);

sub connected {
    my ($address) = @_;
    $address =~ s/^@/\0/;    # abstract socket address
    socket(my $socket, $AF_UNIX, $SOCK_DGRAM, 0) or return undef;
    connect($socket, pack('S a*', $AF_UNIX, $address)) or return undef;
    # A blocking socket would stall the program while systemd is busy.
    fcntl($socket, $F_SETFL, $O_NONBLOCK) or return undef;
    fcntl($socket, $F_SETFD, 0) or return undef;    # keep the socket open across exec
    return $socket;
}

my $socket;
if (defined $ENV{NOTIFY_SOCKET}) {
    $socket = connected($ENV{NOTIFY_SOCKET});
    if (defined $socket) {
        $ENV{ROOST_NOTIFY} = fileno($socket) . ":$$";
    }
    else {
        print STDERR "<3>notify.pl: cannot connect to the systemd notification socket $ENV{NOTIFY_SOCKET}: $!\n";
    }
}
exec { $ARGV[0] } @ARGV or print STDERR "<3>notify.pl: cannot run $ARGV[0]: $!\n";
exit 127;
