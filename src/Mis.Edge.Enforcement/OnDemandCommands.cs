using Massif.Contracts;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Processing.Pipeline;
using Massif.Mis.Edge.Settings;
using Massif.Reb.Protocol;

namespace Massif.Mis.Edge.Enforcement;

/// <summary>Switches details and starts collections, as far as the local configuration names them (K10).</summary>
internal sealed class OnDemandCommands(IReadOnlyList<InputOptions> inputs, IReadOnlyList<StepOptions> steps)
{
    private readonly List<string> _details =
        [.. inputs.Select(input => input.OnDemand).Concat(steps.Select(step => step.OnDemand)).OfType<string>().Distinct()];

    private readonly List<string> _collections = [.. inputs.OfType<CollectionOptions>().Select(input => input.Name)];
    private readonly HashSet<string> _running = [];

    /// <summary>Gets the link to the inputs.</summary>
    public InputCommands Inputs { get; } = new();

    /// <summary>Gets whether a listener relays commands to agents.</summary>
    public bool Relays { get; } = inputs.Any(input => input is RelpOptions { RelaysCommands: true });

    /// <summary>Returns whether a detail is switched on.</summary>
    public bool IsOn(string detail) => Inputs.Details.Contains(detail);

    /// <summary>Returns why this node cannot execute a command; null if it can.</summary>
    public string? Refusal(EdgeCommand command)
    {
        var (kind, names) = command.Kind == CommandKind.Detail ? ("detail", _details) : ("collection", _collections);
        var name = OnDemand.NameOf(command);
        if (names.Contains(name)) return null;
        return $"this edge has no {kind} \"{name}\"; its node.yaml defines {(names.Count == 0 ? "none" : string.Join(", ", names))}";
    }

    /// <summary>Switches on exactly the details of these commands, and starts their collections, one run of each at a time.</summary>
    public void Apply(IReadOnlyList<EdgeCommand> inForce)
    {
        Inputs.Details = [.. inForce.Where(command => command.Kind == CommandKind.Detail).Select(OnDemand.NameOf)];
        foreach (var command in inForce.Where(command => command.Kind == CommandKind.Collect))
        {
            var name = OnDemand.NameOf(command);
            if (_running.Add(name)) Inputs.RequestsFor(name).Writer.TryWrite(command.Id);
        }
    }

    /// <summary>A run has ended, so the next one can start.</summary>
    public void OnCollected(CollectionResult result) => _running.Remove(result.Name);
}
