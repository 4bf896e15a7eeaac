using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.WebConsole.Access;

/// <summary>The visitor of a console for one person: the operator whose key it has.</summary>
internal sealed class KeyOwner(SigningKey? key) : CurrentUser
{
    /// <inheritdoc />
    public override string Signer => key?.Id ?? "";

    /// <inheritdoc />
    public override IReadOnlyList<string>? Channels =>
        key?.Domain.Operators.FirstOrDefault(known => known.Id == key.Id)?.Channels is { Count: > 0 } channels ? channels : null;

    /// <inheritdoc />
    public override bool MayDecide(string kind) => DecisionKinds.Allows(Role, isConsole: false, kind);

    /// <inheritdoc />
    public override bool MayOrder(CommandVerb verb) =>
        DecisionKinds.Allows(Role, isConsole: false, DecisionKind.Commands, YamlMap.Word(verb));

    private PersonRole? Role => key?.Role is null ? null : DecisionKinds.RoleOf(key.Domain.Operators.First(known => known.Id == key.Id));
}
