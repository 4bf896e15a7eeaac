using Massif.Configuration;
using Massif.Domain;

namespace Massif.Admin;

/// <summary>Why an operation has no result.</summary>
internal enum FailureKind
{
    /// <summary>The request or a file is wrong, so repeating it does not help.</summary>
    Invalid,

    /// <summary>The request was not carried out, or that is not confirmed.</summary>
    NotDone,

    /// <summary>The change is a proposal that needs more signatures.</summary>
    NeedsApproval,
}

/// <summary>An expected failure of an operation. The lines may quote untrusted text, and are empty if the user knows the reason.</summary>
internal sealed class OperationException(FailureKind kind, params IReadOnlyList<string> lines) : Exception(string.Join(' ', lines))
{
    public FailureKind Kind => kind;

    public IReadOnlyList<string> Lines => lines;

    /// <summary>Gets the file of the proposal that the operation wrote.</summary>
    public string? Proposal { get; init; }

    /// <summary>Gets the cause as one of <see cref="RejectionCodes"/> or <see cref="Failure.NotFound"/>; null if unknown.</summary>
    public string? Code { get; init; }

    /// <summary>Gets the lines and the file of the proposal, for a caller that shows the failure and continues.</summary>
    public IEnumerable<string> LinesWithProposal => Proposal is null ? lines : [.. lines, $"Proposal: {Proposal}"];

    /// <summary>Returns the same failure with one more line.</summary>
    public OperationException With(string line) => new(kind, [.. lines, line]) { Proposal = Proposal, Code = Code };

    /// <summary>Returns the same failure with a code.</summary>
    public OperationException WithCode(string? code) => new(kind, lines) { Proposal = Proposal, Code = code };
}

/// <summary>Creates the failures of operations.</summary>
internal static class Failure
{
    /// <summary>The code for something that the request names, and the domain lacks.</summary>
    public const string NotFound = "not_found";

    public static OperationException Invalid(params IEnumerable<string> lines) => new(FailureKind.Invalid, [.. lines]);

    public static OperationException NotDone(params IEnumerable<string> lines) => new(FailureKind.NotDone, [.. lines]);

    /// <summary>Returns the failure for the errors in a file.</summary>
    public static OperationException Of(IReadOnlyList<ConfigError> errors, FailureKind kind = FailureKind.Invalid)
    {
        var failure = new OperationException(kind, [.. errors.Select(error => error.Explain())]);
        return errors.Count > 1 ? failure.With($"{errors.Sum(one => Math.Max(1, one.Omitted))} errors.") : failure;
    }

    /// <summary>Returns the failure for the errors in a request, which has keys but no file.</summary>
    public static OperationException OfRequest(ConfigErrors errors) => Invalid(errors.Items.Select(
        error => $"{error.Key}: {error.Message}{(error.AllowedRange is { } range ? $" (allowed: {range})" : ".")}"));

    public static void ThrowIfAny(this ConfigErrors errors, FailureKind kind = FailureKind.Invalid)
    {
        if (!errors.None) throw Of(errors.Items, kind);
    }
}
