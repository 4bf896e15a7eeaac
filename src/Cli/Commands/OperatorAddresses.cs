using System.Net;
using System.Net.NetworkInformation;
using Massif.Contracts;

namespace Massif.Cli;

/// <summary>The addresses of the operator who orders a block. Edges do not know them, so they are checked here.</summary>
internal static class OperatorAddresses
{
    /// <summary>Returns why these blocks would lock the operator out; null if they would not.</summary>
    public static string? RefusalOf(IReadOnlyList<AddressRange> blocks) =>
        RefusalOf(blocks, Environment.GetEnvironmentVariable("SSH_CONNECTION"), OfThisMachine());

    /// <summary>Returns why these blocks would lock the operator out; null if they would not.</summary>
    /// <param name="blocks">What would be blocked.</param>
    /// <param name="ssh">What sshd says of the session: the address of the client comes first. Null outside a session.</param>
    /// <param name="machine">The addresses of this machine.</param>
    public static string? RefusalOf(IReadOnlyList<AddressRange> blocks, string? ssh, IEnumerable<IPAddress> machine)
    {
        var own = machine.Select(address => (Range: AddressRange.Of(address), What: "an address of this machine")).ToList();
        if (IPAddress.TryParse(ssh?.Split(' ')[0], out var client)) own.Add((AddressRange.Of(client), "your SSH client address"));
        return (from one in own
                from block in blocks
                where block.Hits(one.Range)
                select $"{block} could lock you out: {one.Range} is {one.What}").FirstOrDefault();
    }

    /// <summary>Returns why these flows would cut the session that <c>SSH_CONNECTION</c> describes; null if they would not.</summary>
    public static string? RefusalOf(IEnumerable<Flow> flows, string? ssh) =>
        ssh?.Split(' ') is [var client, _, var server, var port] && Flow.TryParse($"{client} to {server} tcp/{port}", out var session)
        && flows.FirstOrDefault(session.Overlaps) is { } flow
            ? $"{flow} could lock you out: it includes your SSH session"
            : null;

    private static List<IPAddress> OfThisMachine()
    {
        try
        {
            return
            [
                .. NetworkInterface.GetAllNetworkInterfaces().SelectMany(one => one.GetIPProperties().UnicastAddresses)
                    .Select(one => one.Address),
            ];
        }
        catch (NetworkInformationException)
        {
            return []; // The limits of the cores and edges remain.
        }
    }
}
