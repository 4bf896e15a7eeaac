using System.Net;
using Massif.Admin;
using Massif.Mis.Edge.Settings;

namespace Massif.Cli;

/// <summary>Tells the user of a new domain how to get logs into it.</summary>
internal static class FirstSource
{
    /// <summary>Returns the commands, with the address of an edge if the directory has its settings.</summary>
    public static IEnumerable<string> Steps(string directory)
    {
        var home = DomainLocation.RootOf(directory);
        var (edge, domain) = (LocalNodes.In(home).FirstOrDefault(node => node.Options?.Edge is not null), DomainLocation.Argument(home));
        yield return edge is null ? "To send your logs, run on the machine of an edge:" : "To send your logs:";
        yield return $"  a test line:     {(edge is null ? null : TestLine(edge)) ?? "logger --server EDGE --port 5514 --tcp hello"}";
        yield return $"  a local file:    massif sources add --file /var/log/auth.log {(edge is null ? "--domain DIR" : domain)}";
        yield return $"  other machines:  massif sources add --from 192.168.0.0/16 {(edge is null ? "--domain DIR" : domain)}";
        yield return $"See what arrives:  massif sources {domain}";
    }

    /// <summary>Returns the command that sends a line to an edge; null if it has no listener for syslog over TCP.</summary>
    public static string? TestLine(NodeDirectory edge, string? machine = null)
    {
        var live = EdgeOptions.Of(edge.Options!).Inputs.Where(input => input.Messages.Mode == InputMode.Live).Select(one => one.Listens);
        var tcp = live.FirstOrDefault(
            one => one is { IsUdp: false, Name: var name } && name.StartsWith("edge.syslog", StringComparison.Ordinal));
        if (tcp?.Address is not { Address: var host, Port: var port }) return null;
        if (host.Equals(IPAddress.Any) || host.Equals(IPAddress.IPv6Any)) host = IPAddress.Loopback;
        return $"logger --server {(IPAddress.IsLoopback(host) ? machine : null) ?? host.ToString()} --port {port} --tcp hello";
    }
}
