using Massif.Client;
using Massif.Contracts;

namespace Massif.Admin;

/// <summary>Each output writes what belongs to it, its gateway has links to the cores, and its destination has refused nothing.</summary>
internal sealed class OutputCheck : IDomainCheck
{
    /// <inheritdoc />
    public string Name => "outputs";

    /// <inheritdoc />
    public async Task<IReadOnlyList<Finding>> RunAsync(CheckedDomain domain, CancellationToken cancel)
    {
        var outputs = (await domain.Client.GetStatusAsync(cancel)).Outputs; // After the events of the check.
        return outputs.Count > 0 ? [.. outputs.SelectMany(Look)] : [Finding.Ok("the domain has none")];
    }

    /// <summary>Returns what is to be said about an output.</summary>
    internal static IEnumerable<Finding> Look(OutputReport output)
    {
        if (output.Refused > 0)
        {
            yield return Finding.Warning(
                $"{output.Name}: the destination rejected {output.Refused} records",
                $"read {output.Name}.refused.jsonl in the data directory of {output.Gateway}, then: " +
                $"massif output retry {output.Name}");
        }

        var omissions = output.Omissions is null ? "" : $"; {output.Omissions}"; // Nothing could end a warning about them.
        if (output.Paused)
            yield return Finding.Warning($"{output.Name}: paused, {output.LagEvents} events behind", $"massif output resume {output.Name}");
        else if (output.IsStuck || !output.GatewayIsLinked)
            yield return Finding.Problem($"{output.Name}: nothing is written: {output.Trouble ?? "no reason is known"}", output.Help);
        else if (output.Trouble is { } error) yield return Finding.Warning($"{output.Name}: {error}", output.Help);
        else if (output.Refused == 0) yield return Finding.Ok($"{output.Name}: {output.Records} records written{omissions}");
    }
}
