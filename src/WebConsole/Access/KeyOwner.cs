using Massif.Contracts;
using Massif.Domain;

namespace Massif.WebConsole.Access;

/// <summary>The visitor of a console for one person: the operator whose key it has.</summary>
internal sealed class KeyOwner(SigningKey? key) : Visitor
{
    /// <inheritdoc />
    public override string Signer => key?.Id ?? "";

    /// <inheritdoc />
    public override IReadOnlyList<string>? Channels =>
        key?.Domain.Operators.FirstOrDefault(known => known.Id == key.Id)?.Channels is { Count: > 0 } channels ? channels : null;

    /// <inheritdoc />
    public override bool MayDecide(string kind) => Channels is null && key?.Role switch
    {
        OperatorRole.Admin => true,
        OperatorRole.Analyst => kind is DecisionKind.Rules or DecisionKind.Alarms or DecisionKind.Commands or WorkspaceEdit.DecisionKind
            or IntelEdit.DecisionKind or DecisionKind.Scans or DecisionKind.Evidence or DecisionKind.Contexts,
        _ => false,
    };

    /// <inheritdoc />
    public override bool MayOrder(CommandDeed deed) => Channels is null && key?.Role switch
    {
        OperatorRole.Admin => true,
        OperatorRole.Analyst =>
            deed is CommandDeed.Deny or CommandDeed.Allow or CommandDeed.Query or CommandDeed.Restrict or CommandDeed.Suspend,
        _ => false,
    };
}
