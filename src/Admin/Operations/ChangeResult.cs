namespace Massif.Admin;

/// <summary>What an operation has changed, and what the user has to do next.</summary>
internal sealed record ChangeResult(params IReadOnlyList<string> Lines);
