using System.Text.Json.Serialization;

namespace Massif.Admin;

/// <summary>The result of a check, from best to worst.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<Outcome>))]
internal enum Outcome : byte
{
    /// <summary>It is as it should be.</summary>
    [JsonStringEnumMemberName("ok")]
    Ok,

    /// <summary>It could not be tested from here.</summary>
    [JsonStringEnumMemberName("not done")]
    NotDone,

    /// <summary>All promises are kept, but something should be changed.</summary>
    [JsonStringEnumMemberName("warning")]
    Warning,

    /// <summary>A promise is broken, or would be with one more fault.</summary>
    [JsonStringEnumMemberName("problem")]
    Problem,
}

/// <summary>What a check has found.</summary>
/// <param name="Outcome">The result.</param>
/// <param name="Detail">The facts in one line, without a full stop.</param>
/// <param name="Next">What to do next; null if there is nothing to do.</param>
internal sealed record Finding(Outcome Outcome, string Detail, string? Next = null)
{
    public static Finding Ok(string detail) => new(Outcome.Ok, detail);

    /// <summary>Reports something that every responding core has, such as "their votes".</summary>
    public static Finding AllCoresHave(int cores, string what, string? whatOfOne = null) =>
        Ok(cores == 1 ? $"the only core that responded has {whatOfOne ?? what}" : $"all {cores} cores that responded have {what}");

    public static Finding NotDone(string detail, string? next = null) => new(Outcome.NotDone, detail, next);

    public static Finding Warning(string detail, string next) => new(Outcome.Warning, detail, next);

    public static Finding Problem(string detail, string next) => new(Outcome.Problem, detail, next);
}

/// <summary>One test of <c>massif check</c>. To add one, write a class and add it to <c>Checks/CheckList.cs</c>.</summary>
internal interface IDomainCheck
{
    /// <summary>Gets the name in the first column: one word.</summary>
    string Name { get; }

    /// <summary>Gets whether it can test something when no replica answers.</summary>
    bool WorksWithoutReplicas => false;

    /// <summary>Tests the domain. It must end within the time limit of the domain, and throw only if cancelled.</summary>
    /// <returns>The findings; none if the domain does not use the feature.</returns>
    Task<IReadOnlyList<Finding>> RunAsync(CheckedDomain domain, CancellationToken cancel);
}

/// <summary>A check that needs only what is known already.</summary>
internal abstract class StateCheck : IDomainCheck
{
    /// <inheritdoc />
    public abstract string Name { get; }

    /// <inheritdoc />
    public virtual bool WorksWithoutReplicas => false;

    /// <inheritdoc />
    public Task<IReadOnlyList<Finding>> RunAsync(CheckedDomain domain, CancellationToken cancel) =>
        Task.FromResult<IReadOnlyList<Finding>>([.. Look(domain)]);

    /// <summary>Returns the findings.</summary>
    protected abstract IEnumerable<Finding> Look(CheckedDomain domain);
}
