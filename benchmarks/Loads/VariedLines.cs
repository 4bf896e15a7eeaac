using System.Globalization;
using System.Text.Unicode;

namespace Massif.Benchmarks;

/// <summary>The formats of <see cref="VariedLines"/>.</summary>
internal enum LineFormat
{
    /// <summary>Failed logins, accepted logins and disconnects of sshd.</summary>
    Sshd,

    /// <summary>The access log of nginx.</summary>
    Nginx,

    /// <summary>Packets that a Linux firewall dropped.</summary>
    Firewall,

    /// <summary>A structured application log.</summary>
    Json,

    /// <summary>Commands run with sudo.</summary>
    Sudo,

    /// <summary>Application messages that no parser recognizes.</summary>
    Unparsed,
}

/// <summary>Generates syslog lines with random addresses, ports, IDs, users and hosts. The seed and time determine them.</summary>
internal sealed class VariedLines(int seed)
{
    /// <summary>The number of user names.</summary>
    public const int Users = 5_000;

    /// <summary>The number of host names.</summary>
    public const int Hosts = 50;

    /// <summary>An upper bound on the length of a line.</summary>
    public const int LineBytesMax = 512;

    /// <summary>A word that occurs in about one of 10,000 lines.</summary>
    public const string ScatteredWord = "deadlock";

    private static readonly IFormatProvider Invariant = CultureInfo.InvariantCulture;

    private static readonly LineFormat[] Mix =
    [
        .. Enumerable.Repeat(LineFormat.Sshd, 5),
        .. Enumerable.Repeat(LineFormat.Nginx, 5),
        .. Enumerable.Repeat(LineFormat.Firewall, 3),
        .. Enumerable.Repeat(LineFormat.Json, 2),
        LineFormat.Sudo,
        .. Enumerable.Repeat(LineFormat.Unparsed, 4),
    ];

    private static readonly string[] Resources = ["orders", "items", "carts", "invoices", "reviews", "shipments", "offers", "stores"];
    private static readonly string[] Methods = ["GET", "GET", "GET", "GET", "GET", "POST", "PUT", "DELETE"];
    private static readonly int[] Statuses = [200, 200, 200, 200, 200, 200, 204, 301, 304, 403, 404, 500];
    private static readonly string[] Agents = ["Mozilla/5.0 (X11; Linux x86_64)", "Mozilla/5.0 (iPhone)", "curl/8.5.0", "okhttp/4.12.0"];
    private static readonly string[] Commands = ["systemctl status worker@", "journalctl -n ", "kill -HUP ", "du -s /srv/jobs/"];
    private static readonly string[] Steps = ["queued", "started", "retried", "finished", "archived"];
    private static readonly string[] Levels = ["INFO", "INFO", "INFO", "DEBUG", "WARN"];

    private readonly Random _random = new(seed);
    private (string Syslog, string Web, string Iso) _stamps = StampsOf(DateTimeOffset.UnixEpoch);

    /// <summary>Gets or sets the time in the next lines.</summary>
    public DateTimeOffset Time
    {
        get;
        set
        {
            if (value.ToUnixTimeSeconds() != field.ToUnixTimeSeconds()) _stamps = StampsOf(value);
            field = value;
        }
    }

    /// <summary>Gets or sets the number of the host in the next lines; null for a random one in each line.</summary>
    public int? Host { get; set; }

    /// <summary>Gets the format of all lines; null for a mix.</summary>
    public LineFormat? Format { get; init; }

    /// <summary>Writes lines of mixed formats, each with its line end.</summary>
    /// <param name="buffer">The destination, with <see cref="LineBytesMax"/> for each line.</param>
    /// <param name="lines">The number of lines.</param>
    public LineBlock Write(byte[] buffer, int lines)
    {
        var length = 0;
        for (var i = 0; i < lines; i++) length += Write(buffer.AsSpan(length), Format ?? Pick(Mix));
        return new(buffer.AsMemory(0, length), lines);
    }

    /// <summary>Writes one line with its line end, and returns its length.</summary>
    public int Write(Span<byte> line, LineFormat format)
    {
        var (priority, program) = format switch
        {
            LineFormat.Sshd => (38, "sshd"),
            LineFormat.Nginx => (190, "nginx"),
            LineFormat.Firewall => (4, "kernel"),
            LineFormat.Json => (134, "checkout"),
            LineFormat.Sudo => (85, "sudo"),
            _ => (30, "scheduler"),
        };
        Utf8.TryWrite(line, Invariant, $"<{priority}>{_stamps.Syslog} host{Host ?? _random.Next(Hosts)} {program}", out var length);
        var rest = line[length..];
        length += format switch
        {
            LineFormat.Sshd => Sshd(rest),
            LineFormat.Nginx => Nginx(rest),
            LineFormat.Firewall => Firewall(rest),
            LineFormat.Json => Json(rest),
            LineFormat.Sudo => Sudo(rest),
            _ => Unparsed(rest),
        };
        line[length] = (byte)'\n';
        return length + 1;
    }

    /// <summary>Returns a function that generates the next lines with the current time. Each call reuses the buffer.</summary>
    public Func<LineBlock> Live(int lines)
    {
        var buffer = new byte[lines * LineBytesMax];
        return () =>
        {
            Time = TimeProvider.System.GetUtcNow();
            return Write(buffer, lines);
        };
    }

    private int Sshd(Span<byte> text)
    {
        var (process, user, kind) = (ProcessId(), User(), _random.Next(5));
        var (before, after, end) = kind switch
        {
            < 2 => ("Failed password for", " from", " ssh2"),
            < 4 => ("Accepted publickey for", " from", " ssh2"),
            _ => ("Disconnected from user", "", ""),
        };
        Utf8.TryWrite(text, Invariant, $"[{process}]: {before} user{user}{after} {Address()} port {Port()}{end}", out var length);
        return length;
    }

    private int Nginx(Span<byte> text)
    {
        Utf8.TryWrite(
            text,
            Invariant,
            $": {Address()} - user{User()} [{_stamps.Web}] \"{Pick(Methods)} /api/{Pick(Resources)}/{_random.Next(1_000_000)} HTTP/1.1\" "
                + $"{Pick(Statuses)} {_random.Next(100, 50_000)} \"-\" \"{Pick(Agents)}\"",
            out var length);
        return length;
    }

    private int Firewall(Span<byte> text)
    {
        Utf8.TryWrite(
            text,
            Invariant,
            $": [UFW BLOCK] IN=eth0 OUT= SRC={Address()} DST=10.0.{_random.Next(4)}.{_random.Next(1, 255)} LEN={_random.Next(40, 61)} "
                + $"TOS=0x00 PREC=0x00 TTL={_random.Next(40, 250)} ID={_random.Next(65_536)} PROTO=TCP SPT={Port()} "
                + $"DPT={_random.Next(1, 10_000)} WINDOW=1024 RES=0x00 SYN URGP=0",
            out var length);
        return length;
    }

    private int Json(Span<byte> text)
    {
        Utf8.TryWrite(
            text,
            Invariant,
            $"[{ProcessId()}]: {{\"time\":\"{_stamps.Iso}.{_random.Next(1000):D3}Z\",\"level\":\"{Pick(Levels)}\","
                + $"\"msg\":\"payment {Pick(Steps)}\",\"user\":\"user{User()}\",\"trace\":\"{_random.NextInt64():x16}\","
                + $"\"duration_ms\":{_random.Next(1, 2_000)}}}",
            out var length);
        return length;
    }

    private int Sudo(Span<byte> text)
    {
        var user = User();
        Utf8.TryWrite(
            text,
            Invariant,
            $": user{user} : TTY=pts/{_random.Next(10)} ; PWD=/home/user{user} ; USER=root ; "
                + $"COMMAND=/usr/bin/{Pick(Commands)}{_random.Next(1, 10_000)}",
            out var length);
        return length;
    }

    private int Unparsed(Span<byte> text)
    {
        var step = _random.Next(2_000) == 0 ? $"aborted by a {ScatteredWord}" : Pick(Steps);
        Utf8.TryWrite(
            text,
            Invariant,
            $"[{ProcessId()}]: job {_random.Next():x8} of user{User()} {step} after {_random.Next(1, 5_000)} ms, "
                + $"{_random.Next(500)} {Pick(Resources)} left in queue {_random.Next(16)}",
            out var length);
        return length;
    }

    // Public addresses: the first byte avoids the private, shared, loopback and documentation ranges.
    private string Address() =>
        string.Create(Invariant, $"{_random.Next(11, 100)}.{_random.Next(256)}.{_random.Next(256)}.{_random.Next(1, 255)}");

    private int Port() => _random.Next(1_024, 65_536);

    private int ProcessId() => _random.Next(1_000, 65_536);

    private int User() => _random.Next(Users);

    private T Pick<T>(T[] values) => values[_random.Next(values.Length)];

    private static (string, string, string) StampsOf(DateTimeOffset time)
    {
        var utc = time.UtcDateTime;
        return (
            string.Create(Invariant, $"{utc:MMM} {utc.Day,2} {utc:HH:mm:ss}"),
            string.Create(Invariant, $"{utc:dd/MMM/yyyy:HH:mm:ss} +0000"),
            utc.ToString("s", Invariant));
    }
}
