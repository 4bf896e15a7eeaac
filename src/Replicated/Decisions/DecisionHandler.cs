using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Replicated.Decisions;

/// <summary>A decision on its way through the <see cref="DecisionDispatcher"/>.</summary>
/// <param name="Decision">The decision, whose signature has been verified.</param>
/// <param name="Time">Agreed time, or this machine's time at admission; nanoseconds since 1970 UTC.</param>
/// <param name="IsStrict">
/// False only while applying at feature level 1, where release 0.1.0 makes some checks at admission alone.
/// </param>
public readonly record struct DecisionContext(SignedText Decision, long Time, bool IsStrict)
{
    /// <summary>Gets whether checks apply that feature levels 1 and 2 make only at admission.</summary>
    internal bool ChecksAll { get; init; }

    /// <summary>Gets whether the total cost of conditions is limited, which feature levels 1 to 3 do only at admission.</summary>
    internal bool LimitsPatterns { get; init; }

    /// <summary>Gets the recent decisions; null without <see cref="Feature.TimeReset"/>.</summary>
    internal IReadOnlyList<PastDecision>? History { get; init; }

    /// <summary>Returns the version that replaced state gets: the signing time in seconds, but above the current version.</summary>
    public long VersionAfter(long version) => Math.Max(version + 1, Decision.Time.ToUnixTimeSeconds());

    /// <summary>Checks a decision that replaces some state as a whole, so that it cannot undo a change its signer did not see.</summary>
    /// <param name="replaces">The hash of the state that the signer read; null if it names none.</param>
    /// <param name="hash">The hash of the current state.</param>
    /// <param name="version">The version of the current state.</param>
    public Rejection? CheckBase(string? replaces, string hash, long version)
    {
        if (replaces is null) return CheckNewer(version);
        return replaces == hash
            ? null
            : new(RejectionCodes.Conflict, $"the {Decision.Kind} were changed by somebody else in the meantime; review them and try again");
    }

    /// <summary>Checks that the decision was signed after the current state.</summary>
    public Rejection? CheckNewer(long version) => Decision.Time.ToUnixTimeSeconds() > SignedAt(version)
        ? null
        : new(RejectionCodes.Superseded, $"the {Decision.Kind} were decided at the same time or later; sign it again");

    // A version from a wrong time stays in the future, because gateways and consoles accept only higher ones (T18).
    private long SignedAt(long version)
    {
        var (kind, latest) = (Decision.Kind, (Time / 1_000_000_000) + (long)SignedText.AheadMax.TotalSeconds);
        return History is null || version <= latest
            ? version
            : History.Where(one => one.Kind == kind).Select(one => one.DecidedAt.ToUnixTimeSeconds()).LastOrDefault(at => at <= latest);
    }
}

/// <summary>One kind of decision. Derive from <see cref="DecisionHandler{T}"/>.</summary>
/// <param name="kind">The wire name of the kind, which needs a row in <see cref="DecisionKinds"/>.</param>
/// <param name="application">The name of the application that it changes, for metrics.</param>
public abstract class DecisionHandler(string kind, string application)
{
    /// <summary>Gets the wire name of the kind.</summary>
    public string Kind => Row.Name;

    /// <summary>Gets the name of the application that it changes.</summary>
    public string Application => application;

    /// <summary>Gets who may make such decisions. The dispatcher checks that before the text is parsed, which can take seconds.</summary>
    public DecisionKindRow Row { get; } =
        DecisionKinds.Find(kind) ?? throw new ArgumentException($"Add a row for {kind} to {nameof(DecisionKinds)}.", nameof(kind));

    /// <summary>Gets the text and version of the state that a decision replaces as a whole; null if decisions add to the state.</summary>
    public virtual (string Text, long Version)? Current => null;

    /// <summary>Parses the text. Returns null if it has errors.</summary>
    internal abstract ParsedDecision? Prepare(DecisionContext context, ConfigErrors errors);

    /// <inheritdoc cref="DecisionDispatcher.FindSlowWork"/>
    internal virtual Action? FindSlowWork(SignedText decision, ConfigErrors errors) => null;
}

/// <summary>One kind of decision, whose text is a <typeparamref name="T"/>. Only <see cref="Apply"/> may change state.</summary>
/// <inheritdoc cref="DecisionHandler"/>
public abstract class DecisionHandler<T>(string kind, string application) : DecisionHandler(kind, application)
    where T : class
{
    /// <summary>Parses the text. Returns null if it has errors, which are added to <paramref name="errors"/>.</summary>
    protected abstract T? Parse(string text, ConfigErrors errors);

    /// <summary>The same, for a kind whose text means something only together with its signer.</summary>
    protected virtual T? Parse(SignedText decision, ConfigErrors errors) => Parse(decision?.Text ?? "", errors);

    /// <summary>Returns what the request's operation needs according to <see cref="DecisionHandler.Row"/>; null if it has none.</summary>
    protected virtual Permission? Requires(T request, SignedText decision) => null;

    /// <summary>Checks the request against the current state. Returns null if it can be applied.</summary>
    protected virtual Rejection? Validate(T request, DecisionContext context) => null;

    /// <summary>Returns what the request will change, for the history.</summary>
    protected abstract IReadOnlyList<Change> Describe(T request);

    /// <summary>The same, for a kind whose effect depends on its signer or its time.</summary>
    protected virtual IReadOnlyList<Change> Describe(T request, DecisionContext context) => Describe(request);

    /// <summary>Changes the state. <paramref name="entry"/> is the history entry that was just recorded.</summary>
    protected abstract void Apply(T request, DecisionContext context, PastDecision entry);

    /// <inheritdoc />
    internal sealed override ParsedDecision? Prepare(DecisionContext context, ConfigErrors errors) =>
        Parse(context.Decision, errors) is { } request
            ? new(
                request,
                Requires(request, context.Decision),
                () => Validate(request, context),
                () => Describe(request, context),
                entry => Apply(request, context, entry))
            : null;
}

/// <summary>The remaining steps for a parsed decision, without its type.</summary>
internal sealed record ParsedDecision(
    object Request, Permission? Requires, Func<Rejection?> Validate, Func<IReadOnlyList<Change>> Describe, Action<PastDecision> Apply);
