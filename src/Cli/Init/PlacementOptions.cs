using System.CommandLine;
using Massif.Provisioning;

namespace Massif.Cli;

/// <summary>The options <c>--host</c>, <c>--site</c> and <c>--cluster</c>.</summary>
internal sealed class PlacementOptions
{
    private readonly Option<string[]> _host = Create("--host", "The physical machine");
    private readonly Option<string[]> _site = Create("--site", "The site, such as a data center,");
    private readonly Option<string[]> _cluster = Create("--cluster", "The Kubernetes or virtualization cluster");

    /// <summary>Adds the options to a command. <paramref name="role"/> is its argument that says what is added.</summary>
    public PlacementOptions(Command command, Argument<string>? role = null)
    {
        command.Add(_host);
        command.Add(_site);
        command.Add(_cluster);
        command.Validators.Add(result =>
        {
            if (role is null || result.GetResult(role)?.Tokens is [{ Value: "core" or "relay" or "edge" or "gateway" }]) return;
            if ((result.GetResult(_host) ?? result.GetResult(_site) ?? result.GetResult(_cluster)) is { Implicit: false })
                result.AddError("--cluster, --host and --site apply only to cores, relays, edges, and gateways.");
        });
    }

    public Placement Read(ParseResult parse) =>
        new(parse.GetValue(_host) ?? [], parse.GetValue(_site) ?? []) { Clusters = parse.GetValue(_cluster) ?? [] };

    private static Option<string[]> Create(string name, string subject) => new(name)
    {
        Description = $"{subject} of all new nodes (NAME) or of one (ID=NAME), for \"massif check\". Repeatable.",
        HelpName = "[ID=]NAME",
    };
}
