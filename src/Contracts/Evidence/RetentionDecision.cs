using System.Text.Json.Serialization;
using Massif.Configuration;
using Massif.Domain;

namespace Massif.Contracts;

/// <summary>A decision of the kind <c>retention</c>. It has exactly one member.</summary>
/// <param name="Release">The full IDs of the records to delete.</param>
/// <param name="Limits">New quotas. Lowering them deletes nothing.</param>
/// <param name="ReplaceKey">True gives up a lost evidence key, and has a new one generated.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record RetentionDecision(IReadOnlyList<string>? Release = null, EvidenceLimits? Limits = null, bool? ReplaceKey = null)
{
    /// <summary>The most records that one decision releases.</summary>
    public const int MaxReleases = 1_000;

    private const int IdsShown = 8;

    /// <summary>Gets how the kind is shown.</summary>
    public static DecisionWording Wording { get; } = new(
        DecisionKind.Retention,
        (text, errors) => Parse(text, errors) is { } request
            ? request.Release?.Select(id => $"permanently delete record {id}") ?? ChangeWording.Lines(request.Describe())
            : null,
        c => c.Code switch
        {
            "evidence.released" => $"records released ({c["count"]}): {c["ids"]}",
            "evidence.key_replaced" => "lost evidence key replaced; its records can no longer be exported",
            "evidence.quota" => $"evidence quota of {c["name"]}: {c["records"]} records, {c["bytes"]} bytes",
            _ => null,
        });

    /// <summary>Reads a decision. Returns null after adding an error.</summary>
    public static RetentionDecision? Parse(string text, ConfigErrors errors)
    {
        var decision = DecisionJson.TryRead<RetentionDecision>(text, errors);
        var error = decision switch
        {
            { Release: { } ids, Limits: null, ReplaceKey: null } =>
                ids.Count is > 0 and <= MaxReleases && ids.All(EvidenceRecord.IsId) && ids.Distinct().Count() == ids.Count
                    ? null
                    : "release must list 1 to 1,000 different IDs of 32 hex digits",
            { Release: null, Limits: { } limits, ReplaceKey: null } => limits.Check(),
            { Release: null, Limits: null, ReplaceKey: true } => null,
            _ => "must be JSON with one of release, limits and replace_key",
        };
        if (error is null) return decision;
        errors.Add(DecisionKind.Retention, 0, "", error);
        return null;
    }

    /// <summary>Returns the entries for the history.</summary>
    public IReadOnlyList<Change> Describe() => Limits is { } limits
        ? [Quota("store", limits.Store), Quota("rules", limits.Rules), Quota("rule", limits.Rule), Quota("operator", limits.Operator)]
        : ReplaceKey is true ? [Change.Of("evidence.key_replaced")]
        : [Change.Of("evidence.released", ("count", Release!.Count), ("ids", Release.Take(IdsShown)))];

    /// <summary>Returns the text of the decision.</summary>
    public override string ToString() => ApiJson.Write(this) + "\n";

    private static Change Quota(string name, EvidenceAmount most) =>
        Change.Of("evidence.quota", ("name", name), ("records", most.Records), ("bytes", most.Bytes));
}

/// <summary>A number of records and their size before erasure coding.</summary>
/// <param name="Records">The number.</param>
/// <param name="Bytes">The size.</param>
public sealed record EvidenceAmount(int Records, long Bytes);

/// <summary>The quotas of the store.</summary>
/// <param name="Store">For all records.</param>
/// <param name="Rules">For all rules together.</param>
/// <param name="Rule">For each rule.</param>
/// <param name="Operator">For each operator or console user.</param>
public sealed record EvidenceLimits(EvidenceAmount Store, EvidenceAmount Rules, EvidenceAmount Rule, EvidenceAmount Operator)
{
    /// <summary>The most records of a tenant. It bounds the replicated state.</summary>
    public const int MaxRecords = 10_000;

    /// <summary>The maximum size of one record.</summary>
    public const int MaxRecordBytes = 15 * 1024 * 1024;

    /// <summary>Gets the quotas until a decision sets others.</summary>
    public static EvidenceLimits Default { get; } =
        new(new(MaxRecords, 8L << 30), new(5_000, 4L << 30), new(1_000, 1L << 30), new(2_000, 2L << 30));

    /// <summary>Returns a tenant's part of the quotas. It comes on top of those of the default tenant.</summary>
    public EvidenceLimits For(DomainTenant tenant)
    {
        return new(Scale(Store), Scale(Rules), Scale(Rule), Scale(Operator));

        EvidenceAmount Scale(EvidenceAmount most) => new((int)tenant.Scale(most.Records), tenant.Scale(most.Bytes));
    }

    /// <summary>Returns why the quotas are invalid, or null.</summary>
    public string? Check()
    {
        if (new[] { Store, Rules, Rule, Operator }.Any(most => most is { Records: < 0 or > MaxRecords } or { Bytes: < 0 or > 1L << 40 }))
            return "a quota must be 0 to 10,000 records and 0 to 1 TiB";
        return Rules.Records * 4 > Store.Records * 3 || Rules.Bytes * 4 > Store.Bytes * 3
            ? "the rules together may use at most three quarters of the store"
            : null;
    }
}
