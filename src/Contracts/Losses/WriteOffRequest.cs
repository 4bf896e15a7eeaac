using Massif.Configuration;
using Massif.Domain;
using static System.FormattableString;

namespace Massif.Contracts;

/// <summary>The decision that accepts that parts of the history are lost.</summary>
/// <param name="Reason">Why they are lost.</param>
/// <param name="Losses">The parts.</param>
public sealed record WriteOffRequest(string Reason, IReadOnlyList<HistoryLoss> Losses)
{
    /// <summary>Reads the text of a decision; null if it has errors.</summary>
    public static WriteOffRequest? Parse(string text, ConfigErrors errors)
    {
        var request = DecisionJson.TryRead<WriteOffRequest>(text, errors);
        var error = request is null ? "expected a JSON object with reason and losses" : request.FindError();
        if (error is null) return request;
        errors.Add(DecisionKind.WriteOff, 0, "", error);
        return null;
    }

    /// <summary>Returns what is wrong with a reason; null if it is valid.</summary>
    public static string? CheckReason(string reason) =>
        string.IsNullOrWhiteSpace(reason) || reason.Length > LossApi.MaxReasonLength || reason.Any(char.IsControl)
            ? Invariant($"the reason must be one line of 1 to {LossApi.MaxReasonLength} characters")
            : null;

    /// <summary>Returns the text of the decision.</summary>
    public string ToText() => ApiJson.Write(this);

    /// <summary>Returns the changes for the history.</summary>
    public IReadOnlyList<Change> Describe() =>
    [
        .. Losses.Select(loss => Change.Of(
            LossApi.ChangeCode, ("channel", loss.Channel), ("first", loss.First), ("last", loss.Last), ("since", loss.Since),
            ("until", loss.Until), ("events", loss.Events), ("reason", Reason), ("tenant", loss.Tenant))),
    ];

    private string? FindError()
    {
        if (Losses.Count is 0 or > LossApi.MaxLossesPerDecision)
            return Invariant($"a write-off names 1 to {LossApi.MaxLossesPerDecision} losses");
        return CheckReason(Reason) ?? Losses.Select(loss => loss.FindError()).FirstOrDefault(error => error is not null);
    }
}
