using Massif.Configuration;
using Massif.Contracts;

namespace Massif.Admin;

/// <summary>The outcome of a change.</summary>
/// <param name="Action">What was requested, such as <c>close</c> or <c>deny</c>.</param>
/// <param name="State"><c>applied</c>, or <c>proposed</c> if it awaits approval.</param>
/// <param name="Id">The alarm, incident, list or block. Absent if a proposal would create it.</param>
/// <param name="Target">The address or network of a block.</param>
/// <param name="Decision">Its number in <c>massif history</c>. Only the API returns it.</param>
/// <param name="Proposal">The digest of the proposal that waits at the console, if an approval rule applies.</param>
internal sealed record ActionResult(
    string Action, string State, string? Id = null, string? Target = null, long? Decision = null, string? Proposal = null)
{
    public const string Applied = "applied", Proposed = "proposed";

    public static ActionResult Of(AlarmVerb verb, string id) => new(YamlMap.Word(verb), Applied, id);
}
