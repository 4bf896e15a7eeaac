using Massif.Cep;
using Massif.Cep.Intel;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.WebConsole.Access;

/// <summary>A visitor's access to indicator lists. A change returns its error, or null once the cores have confirmed it.</summary>
internal sealed class VisitorIntel(VotingClient client, Decisions decisions, Visitor visitor)
{
    public bool IsSupported => decisions.Domain?.Has(Feature.Intel) is not false;

    public bool MayChange => visitor.MayDecide(IntelEdit.DecisionKind);

    private IntelClient Cores => new(visitor.Name is { } user ? client.For(user) : client);

    /// <summary>Returns rules with the lists that they read.</summary>
    /// <exception cref="IOException">The lists are not available.</exception>
    public async Task<RuleSet> AddToAsync(RuleSet rules, CancellationToken cancel)
    {
        if (rules.Lists.IsEmpty) return rules;
        if (visitor.Channels is not null) throw new IOException("Testing with indicator lists requires access to all channels.");
        var (lists, error) = await Cores.DownloadAsync(rules.Lists, cancel);
        return lists.IsEmpty ? throw new IOException(error ?? "There are no indicator lists to test with.") : rules.With(lists);
    }

    public Task<string?> RemoveAsync(IntelList list) => SubmitAsync(new(list.Name, list.Revision));

    /// <summary>Gives a list new content. It goes on if the visitor leaves the page, so that the list does not stay incomplete.</summary>
    public async Task<string?> ReplaceAsync(string name, IndicatorSet wanted, DateTimeOffset? expires)
    {
        if (await Cores.ListAsync(default) is not { } all) return IntelClient.Unavailable;
        if (all.CheckRoom(name, wanted.Bytes) is { } full) return $"Nothing was changed: {full}.";
        var current = all.Lists.FirstOrDefault(list => list.Name == name);
        if (await Cores.DownloadAsync(current, default) is not { } before) return IntelClient.Unavailable;
        foreach (var (done, edit) in IntelClient.Plan(name, current, before.EditsTo(wanted), expires).Index())
            if (await SubmitAsync(edit) is { } error) return done == 0 ? error : $"The update is incomplete; add the file again. {error}";
        return null;
    }

    private Task<string?> SubmitAsync(IntelEdit edit) => decisions.SubmitAsync(visitor, IntelEdit.DecisionKind, edit.ToString());
}
