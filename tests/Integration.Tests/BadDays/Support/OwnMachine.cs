namespace Massif.Integration.Tests.BadDays;

/// <summary>A network namespace on an <see cref="OwnNetwork"/>, like a separate machine.</summary>
internal sealed class OwnMachine(string name, string address, string switchName, string port)
{
    /// <summary>Gets the name of its namespace.</summary>
    public string Name => name;

    /// <summary>Gets its address.</summary>
    public string Address => address;

    /// <summary>Gets the command before one that should run there. It is replaced by that one, with the same process id.</summary>
    public IReadOnlyList<string> Enter => ["ip", "netns", "exec", name];

    /// <summary>Cuts or restores its link at the switch. Both sides keep their connections and learn nothing.</summary>
    public Task SetCutAsync(bool isCut) =>
        OwnNetwork.IpAsync(["-n", switchName, "link", "set", port, .. isCut ? new[] { "nomaster" } : ["master", "switch"]]);

    /// <summary>Limits what it receives to 32 kbit/s, so that packets wait for up to 30 seconds, or ends that.</summary>
    public Task SetSlowAsync(bool isSlow) => OwnNetwork.IpAsync(
        $"netns exec {switchName} tc qdisc {(isSlow ? "add" : "del")} dev {port} root tbf rate 32kbit burst 4k latency 30s".Split(' '));

    /// <summary>Drops a random share of the packets that it receives.</summary>
    public Task SetLossAsync(int percent) => OwnNetwork.IpAsync("netns", "exec", name, "nft", percent == 0
        ? "delete table ip loss"
        : $"table ip loss {{ chain input {{ type filter hook input priority 0; numgen random mod 100 < {percent} drop; }}; }}");

    /// <summary>Cuts or restores only its route to one address.</summary>
    public Task SetCutAsync(bool isCut, string to) => OwnNetwork.IpAsync("-n", name, "route", isCut ? "add" : "delete", "blackhole", to);
}
