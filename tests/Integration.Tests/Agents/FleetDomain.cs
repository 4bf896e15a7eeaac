using System.Net;
using Massif.Client;
using Massif.Contracts;
using Massif.Provisioning;

namespace Massif.Integration.Tests.Agents;

/// <summary>Four cores and an edge that listens for enrolled and for plain agents.</summary>
internal static class FleetDomain
{
    public static LiveDomain Create() => new(options => options with { Relays = 0 }, AddListeners);

    public static void AddListeners(LiveDomain domain)
    {
        using var ports = new FreePorts();
        File.AppendAllText(domain.NodeFile("edge1"), $$"""
              agents: [{name: agents, listen: "{{new IPEndPoint(OwnAddress.Value, ports.Next())}}"}]
              relp: [{name: plain, address: "{{new IPEndPoint(OwnAddress.Value, ports.Next())}}"}]

            """);
    }

    /// <summary>Enrolls an agent that reads <c>NAME/app.log</c>, which is empty.</summary>
    public static async Task JoinAgentAsync(this LiveDomain it, string name, string settings = "")
    {
        var home = Directory.CreateDirectory(it.At(name)).FullName;
        var inputs = $"inputs: {{files: [{{name: app, paths: [{home}/app.log]}}]}}";
        await File.WriteAllTextAsync($"{home}/app.log", "");
        await File.WriteAllTextAsync($"{home}/agent.yaml", $"send_to: {it.Listener("agents")}\n{inputs}\n{settings}\n");
        var (code, output, error) =
            await InProcess.RunAsync("agent", "join", await it.InviteAgentAsync(), "--config", $"{home}/agent.yaml", "--name", name);
        Assert.True(code == 0, output + error);
    }

    public static TestProcess StartAgent(this LiveDomain it, string name) =>
        new(it.At($"{name}.log"), ["agent", "-c", it.At($"{name}/agent.yaml")]);

    public static async Task<string> InviteAgentAsync(this LiveDomain it, params string[] options) =>
        (await it.RunAsync(["agent", "invite", "--address", it.Listener("agents").ToString(), .. options])).Split('\n')[1];

    public static async Task ConfigureAgentsAsync(this LiveDomain it, string text)
    {
        await File.WriteAllTextAsync(it.At("central.yaml"), text);
        await it.RunAsync("fleet", "apply", "group/default", it.At("central.yaml"), "--yes");
    }

    public static Task InventoryAsync(this LiveDomain it, Func<IReadOnlyList<AgentStatus>, bool> holds) => Wait.UntilAsync(
        async () => await it.Client.GetInventoriesAsync(default) is [var one] && holds(one.Inventory.Agents), () => "the inventory");
}
