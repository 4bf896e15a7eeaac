using System.Net;

namespace Massif.Benchmarks;

/// <summary>Sends lines until it is disposed.</summary>
internal interface ILineSender : IDisposable
{
    /// <summary>Gets how many messages the receiver has acknowledged; null if the protocol has no acknowledgements.</summary>
    long? Acknowledged { get; }
}

/// <summary>A protocol by which the same lines go to an edge and to rsyslog.</summary>
/// <param name="Protocol">Its name for people.</param>
/// <param name="EdgeList">The list of its inputs in the section <c>edge</c>.</param>
/// <param name="EdgeProtocol">The value of <c>protocol</c> there; null if the list has no such key.</param>
/// <param name="RsyslogModule">The input of rsyslog with its settings, as in <c>module(load=...)</c>.</param>
/// <param name="RsyslogInput">More settings of one listener of rsyslog.</param>
internal sealed record IngestWay(string Protocol, string EdgeList, string? EdgeProtocol, string RsyslogModule, string RsyslogInput = "")
{
    /// <summary>The kernel's buffer for datagrams in bytes: that of an edge, so that both can wait equally long.</summary>
    private const int DatagramBufferBytes = 16 * 1024 * 1024;

    /// <summary>Gets syslog over TCP, with the faster of the two inputs that rsyslog has.</summary>
    public static IngestWay Tcp { get; } = new("TCP", "syslog", "tcp", "\"imptcp\"");

    /// <summary>Gets syslog over TLS 1.3. Without the priority, rsyslog offers no ciphers to senders that show no certificate.</summary>
    public static IngestWay Tls { get; } = new(
        "TLS",
        "syslog",
        "tls",
        "\"imtcp\" StreamDriver.Name=\"gtls\" StreamDriver.Mode=\"1\" StreamDriver.AuthMode=\"anon\" gnutlsPriorityString=\"NORMAL\"")
    {
        HasTls = true,
    };

    /// <summary>Gets RELP.</summary>
    public static IngestWay Relp { get; } = new("RELP", "relp", null, "\"imrelp\"");

    /// <summary>Gets syslog over UDP.</summary>
    public static IngestWay Udp { get; } = new(
        "UDP", "syslog", "udp", "\"imudp\" threads=\"2\"", FormattableString.Invariant($"rcvbufSize=\"{DatagramBufferBytes}\""));

    /// <summary>Gets whether the listeners need a certificate.</summary>
    public bool HasTls { get; private init; }

    /// <summary>Gets the name of the benchmark.</summary>
    public string Name => this == Tcp ? "ingest" : $"ingest-{Protocol.ToLowerInvariant()}";

    /// <summary>Connects a sender that sends as fast as the receiver takes the lines.</summary>
    public ILineSender Connect(IPEndPoint listener) => this == Relp ? new RelpSender(listener) : new SyslogSender(listener, hasTls: HasTls);

    /// <summary>Returns the limit of the machine for this protocol, in events per second, and its description.</summary>
    public (double PerSecond, string What) LimitOf(MachineLimits machine) => HasTls
        ? (machine.Tls / SyslogLines.LineBytes, "TLS 1.3 on loopback")
        : (machine.Tcp / SyslogLines.LineBytes, "loopback TCP");
}
