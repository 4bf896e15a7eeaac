using Massif.Admin;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.WebConsole.Access;

/// <summary>A visitor's access to resilient storage. The console never decrypts a record.</summary>
internal sealed class VisitorEvidence(VotingClient client, Decisions decisions, Visitor visitor)
{
    /// <summary>Gets why the visitor cannot use the store; null if they can.</summary>
    public string? Obstacle => decisions.Domain?.Has(Feature.Evidence) is false ? EvidenceApi.NeedsUpgrade
        : visitor.Channels is null ? null
        : "Viewing evidence requires access to all channels.";

    public bool MayKeep => visitor.MayDecide(DecisionKind.Evidence);

    /// <summary>Returns each record once n - f cores hold it.</summary>
    /// <exception cref="EvidenceException">One was rejected, or is not confirmed.</exception>
    public IAsyncEnumerable<EvidenceRecord> KeepAsync(KeepRequest request, string localRules, Action<string> warn)
    {
        if ((request with { Alarms = [.. request.Alarms.Take(1)] }).Check() is { } invalid)
            throw new EvidenceException($"Nothing was kept: {invalid}.");
        var cores = visitor.Name is { } user ? client.For(user) : client;
        return new IncidentKeeper(cores, localRules, DecideAsync, warn).KeepAsync(request, default);
    }

    private async Task DecideAsync(string text)
    {
        if (await decisions.SubmitAsync(visitor, DecisionKind.Evidence, text) is { } error) throw new EvidenceException(error);
    }
}
