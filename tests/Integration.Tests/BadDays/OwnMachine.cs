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

    /// <summary>Cuts or restores only its route to one address.</summary>
    public Task SetCutAsync(bool isCut, string to) => OwnNetwork.IpAsync("-n", name, "route", isCut ? "add" : "delete", "blackhole", to);
}
