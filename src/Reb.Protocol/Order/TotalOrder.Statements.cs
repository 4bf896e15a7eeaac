using System.Collections.Immutable;

namespace Massif.Reb.Protocol;

/// <content>Statements of replicas (T15).</content>
public sealed partial class TotalOrder
{
    private const int SupportersWaitMs = 100; // Well below the shortest view.

    private readonly StatementExchange _statements;
    private readonly SortedList<string, CoreStatement[]> _bySource = new(StringComparer.Ordinal);
    private Instant? _supportersDue; // Until when this leader waits for reports with a pending statement, once per cut.

    /// <summary>Gets the promises of idle edges. Reports carry them, but unlike other statements they cause no cut.</summary>
    public PromiseBook Promises { get; } = new();

    /// <summary>Requests one more cut, which takes place if enough replicas do so (T15).</summary>
    public void RequestCut(Instant now)
    {
        _statements.Want(Agreed.Height + 1);
        NextDeadline = now;
    }

    /// <summary>
    /// Sets the statements that this replica holds from now on. Its reports carry them until they are replaced. If there are more than
    /// <see cref="CoreStatement.Quota"/>, the first in <see cref="CoreStatement.Order"/> are used. A call replaces only the statements of
    /// the same <paramref name="source"/>.
    /// </summary>
    public void SetStatements(IEnumerable<CoreStatement> statements, Instant now, string source = "")
    {
        Invariant.Holds(_options.HasStatements);
        _bySource[source] = [.. statements];
        statements = _bySource.Values.SelectMany(list => list);
        ImmutableArray<CoreStatement> held = [.. statements.Distinct().Order(CoreStatement.Order).Take(CoreStatement.Quota)];
        if (held.SequenceEqual(_statements.Own.Statements)) return;
        _statements.SetOwn(held, now);
        NextDeadline = now;
    }

    /// <summary>Processes NOTICE.</summary>
    public Verdict OnNotice(ReplicaId from, StatementNotice notice)
    {
        if (from.Index >= _quorums.Replicas || from == _self || !_rules.AreStatements(notice.Statements)) return Verdict.NotEntitled;
        _statements.Store(from, notice);
        return Verdict.Accepted;
    }

    /// <summary>
    /// Returns the reports in the order in which a leader should use them. A cut has room for only <see cref="Quorums.Available"/>, so
    /// those that confirm a statement come first. Returns none while it is worth waiting for more of them.
    /// </summary>
    private IEnumerable<OrderReport> SupportersFirst(List<OrderReport> reports, Instant now)
    {
        if (_statements.Pending.IsEmpty || reports.Count < _quorums.Available) return reports;
        var confirmed = CoreStatement.Confirmed(reports.Select(report => report.Statements), _quorums);
        if (!confirmed.IsEmpty) return reports.OrderByDescending(report => report.Statements.Contains(confirmed[0]));
        if (!_statements.NeedsCut(Position.Height)) return reports;
        _supportersDue ??= now.PlusMilliseconds(SupportersWaitMs);
        return now < _supportersDue ? [] : reports;
    }

    private ImmutableArray<CoreStatement> StatementsToReport(Instant now)
    {
        var promises = Promises.InEffect(Agreed.OrderedOf, now).Select(promise => promise.ToStatement()).Order(CoreStatement.Order);
        return [.. _statements.Own.Statements.Concat(promises).Take(CoreStatement.Quota)];
    }

    private Instant? StatementsDue(Instant now) => Instant.Earlier(_statements.NextDeadline, now < _supportersDue ? _supportersDue : null);
}
