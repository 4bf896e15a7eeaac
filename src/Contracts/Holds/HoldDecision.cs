using Massif.Configuration;
using Massif.Domain;

namespace Massif.Contracts;

/// <summary>A decision of the kind <c>holds</c>. It has exactly one member.</summary>
/// <param name="Add">The new hold.</param>
/// <param name="Lift">The name of the hold that ends.</param>
public sealed record HoldDecision(NewHold? Add = null, string? Lift = null)
{
    private const string Added = "hold.added", Lifted = "hold.lifted";

    /// <summary>Gets how proposals and the history show the kind.</summary>
    public static DecisionWording Wording { get; } = new(
        DecisionKind.Holds, (text, errors) => Parse(text, errors) is { } request ? [Render(request.Describe())!] : null, Render);

    /// <summary>Reads the text of a decision; null if it has errors.</summary>
    public static HoldDecision? Parse(string text, ConfigErrors errors)
    {
        var request = DecisionJson.TryRead<HoldDecision>(text, errors);
        var error = request switch
        {
            { Add: { } hold, Lift: null } => hold.FindError(),
            { Add: null, Lift: { } name } => NewHold.CheckName(DomainTenant.Split(name).Name),
            _ => "expected a JSON object with either add or lift",
        };
        if (error is null) return request;
        errors.Add(DecisionKind.Holds, 0, "", error);
        return null;
    }

    /// <summary>Returns the text of the decision.</summary>
    public string ToText() => ApiJson.Write(this) + "\n";

    /// <summary>Returns the change for the history.</summary>
    public Change Describe() => Add is { } hold
        ? Change.Of(
            Added, ("name", hold.Name), ("since", hold.Since), ("until", hold.Until), ("channel", hold.Channel),
            ("for", hold.For), ("reason", hold.Reason))
        : Change.Of(Lifted, ("name", Lift));

    private static string? Render(Change change)
    {
        if (change.Code == Lifted) return $"hold {change["name"]} lifted";
        if (change.Code != Added) return null;
        return $"hold {change["name"]} added for events{Part(" of channel ", "channel")} since {change["since"]}"
            + Part(" until ", "until") + Part(", protected for ", "for") + Part(": ", "reason");

        string Part(string prefix, string name) => change[name] is { } value ? prefix + value : "";
    }
}

/// <summary>The request for a <see cref="LegalHold"/>.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Since">The start of its period.</param>
public sealed record NewHold(string Name, DateTimeOffset Since)
{
    /// <summary>The value of <see cref="For"/> if it is absent and the provider has one administrator.</summary>
    /// <remarks>Otherwise nobody could ever lift such a hold, and the archives would grow until the disks are full.</remarks>
    public const string SoleAdministratorPeriod = "30d";

    /// <inheritdoc cref="LegalHold.Until"/>
    public DateTimeOffset? Until { get; init; }

    /// <inheritdoc cref="LegalHold.Channel"/>
    public string? Channel { get; init; }

    /// <inheritdoc cref="LegalHold.Reason"/>
    public string? Reason { get; init; }

    /// <summary>Gets the <see cref="KeepPeriod"/> after which any administrator can lift it.</summary>
    public string? For { get; init; }

    internal static string? CheckName(string name) =>
        DomainNames.IsValid(name) ? null : $"the name of a hold must be {DomainNames.Format}";

    internal string? FindError()
    {
        if (Since < DateTimeOffset.UnixEpoch) return "since must not be before 1970";
        if (Since >= Until) return "since must be before until";
        if (Channel is not null && !Person.IsChannel(Channel)) return "the name of the channel is invalid";
        if (For is not null && !KeepPeriod.IsValid(For)) return $"for must be {KeepPeriod.Syntax}";
        return CheckName(Name) ?? (Reason is null ? null : WriteOffRequest.CheckReason(Reason));
    }
}
