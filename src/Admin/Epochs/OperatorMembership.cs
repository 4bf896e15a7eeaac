using Massif.Domain;
using Massif.Provisioning;

namespace Massif.Admin;

/// <summary>Adds and removes operators, which are no nodes: people with a key of their own, and consoles for teams.</summary>
internal static class OperatorMembership
{
    /// <summary>Returns whether a domain has such an operator.</summary>
    public static bool Has(DomainDescription domain, string id) => domain.AllOperators().Any(one => one.Id == id);

    /// <summary>Adds operators with one role.</summary>
    public static async Task<ChangeResult> AddAsync(
        DomainSession session, OperatorRole role, string[] ids, string[] channels, IReadOnlyDictionary<PortKind, int> requested,
        string? organization, string? tenant, bool yes, CancellationToken cancel)
    {
        if (channels.Except(session.Domain.Channels.Select(known => known.Name)).FirstOrDefault() is { } unknown)
            throw Failure.Invalid($"The domain has no channel {unknown}.");
        var ports = new PortPlan(UsedPort.In(session.Home, session.Domain), requested);
        var made = new List<NewOperator>();
        try
        {
            foreach (var id in ids.Distinct())
            {
                if (session.Domain.Find(id) is { Role: not NodeRole.Retired } || Has(session.Domain, id))
                    throw Failure.Invalid($"{id} already belongs to the domain.");
                if (session.Directory.HadOperator(id, role))
                {
                    throw Failure.Invalid(
                        $"Choose another id: the certificate of an earlier {id}, who was removed, would be valid again.");
                }

                var port = role == OperatorRole.Console ? ports.Take(PortKind.Console, "127.0.0.1", id) : 0;
                if (ports.Error is { } conflict) throw Failure.Invalid(conflict);
                made.Add(NewOperator.Make(session.Domain, id, role, tenant) with
                {
                    ConsolePort = port,
                    Channels = [.. channels.Distinct()],
                    Organization = organization,
                });
            }

            var next = DomainEdit.Next(session.Domain, [.. session.Domain.AllOperators(), .. made.Select(one => one.Operator)]);
            var homes = string.Join(", ", made.Select(one => Path.Combine(session.Home, one.Folder, one.Id)));
            var use = role == OperatorRole.Console
                ? "To start it, see docs/detect/console.md."
                : role == OperatorRole.Holder ? "Move it to the holder, who runs massif ledger keep. See docs/operate/holders.md."
                : "Copy it to its owner, who uses it with --domain. Then delete key.pem here: whoever has it can sign as its owner.";
            return await new DomainChange(session, yes).RunAsync(next, made, $"Created {homes}. {use}", cancel);
        }
        finally
        {
            foreach (var one in made) one.Dispose();
        }
    }

    /// <summary>Removes an operator: from the next epoch on it can neither sign nor read.</summary>
    public static Task<ChangeResult> RemoveAsync(DomainSession session, string id, bool yes, CancellationToken cancel)
    {
        var gone = session.Domain.AllOperators().First(one => one.Id == id);
        if (session.FindOperator()?.Key.Equals(gone.Key) == true)
            throw Failure.Invalid($"You are {id}. Another operator with the role admin can remove you.");
        var next = DomainEdit.Next(session.Domain, [.. session.Domain.AllOperators().Where(one => one != gone)]);
        var note = gone.Role == OperatorRole.Console ? $"Now stop {id} permanently." : $"The cores reject {id} from now on.";
        return new DomainChange(session, yes).RunAsync(next, [], note, cancel);
    }
}
