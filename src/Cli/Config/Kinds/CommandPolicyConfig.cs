using Massif.Admin;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Cli;

/// <summary>Which commands need a second person, and what is never blocked.</summary>
internal sealed class CommandPolicyConfig(ConfigSet set) : FileKind(set, "commands.yaml", DecisionKind.Commands)
{
    private CommandPolicy _wanted = CommandPolicy.Default, _stored = CommandPolicy.Default;

    public override int Count => _stored.Never.Count;

    public override async Task LoadAsync(CancellationToken cancel) => _stored = (await CommandOperations.ListAsync(Session, cancel)).Policy;

    public override string Export() => _stored.ToString();

    protected override void Read(string file, string text, ConfigErrors errors)
    {
        if (YamlDocument.Parse(file, text, errors) is not { } root) return;
        _wanted = CommandPolicy.Read(root);
        root.End();
    }

    protected override IEnumerable<ConfigChange> Plan()
    {
        if (_wanted.Equals(_stored)) yield break;
        var request = new CommandRequest(CommandVerb.Policy) { Policy = _wanted };
        var lines = Compare(_stored.ToString(), _wanted.ToString());
        yield return new(Path, DecisionKind.Commands, lines, cancel => CommandOperations.OrderAsync(Session, request, cancel))
        {
            Operation = YamlMap.Word(CommandVerb.Policy),
            Subjects = ["policy.approval"],
            Removes = _stored.Never.Except(_wanted.Never).Count(),
        };
    }
}
