using System.CommandLine;
using Massif.Admin;
using Massif.Configuration;

namespace Massif.Cli;

/// <summary>The options <c>--listen</c> and <c>--valid</c> of the commands that print join tokens.</summary>
internal sealed class TokenOptions(string validity)
{
    private const int DefaultPort = 7990;

    public Option<string?> Listen { get; } = new("--listen")
    {
        Description = "An address of this machine that the new one can reach. The default port is 7990, and 0 picks a free one. " +
            "Required unless the cores are on loopback addresses.",
        HelpName = "HOST[:PORT]",
    };

    public Option<string> Valid { get; } = new("--valid")
    {
        Description = "How long the token is valid, from 1s to 24h.",
        HelpName = "DURATION",
        DefaultValueFactory = _ => validity,
    };

    public (HostPort Address, TimeSpan Validity) Read(ParseResult parse, bool isLoopback)
    {
        if (UserTime.ParseDuration(parse.GetValue(Valid)!) is not { TotalSeconds: >= 1, TotalHours: <= 24 } duration)
            throw Failure.Invalid($"--valid is {parse.GetValue(Valid)}; allowed: a duration from 1s to 24h, such as 15m.");
        var text = parse.GetValue(Listen) ?? (isLoopback ? "127.0.0.1" : "");
        var isFree = text.EndsWith(":0", StringComparison.Ordinal); // HostPort has no port 0.
        var isValid = HostPort.TryParse(isFree ? text[..^1] + "1" : text, out var place)
            || HostPort.TryParse(new HostPort(text, DefaultPort).ToString(), out place);
        if (!isValid || place.IsAny)
            throw Failure.Invalid("--listen must be an address of this machine that the new one can reach, such as 10.0.0.5:7990.");
        return (isFree ? place with { Port = 0 } : place, duration);
    }
}
