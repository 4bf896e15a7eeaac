using System.Reflection;
using System.Text.Json.Serialization;
using Massif.Cep;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Reb.Protocol;

namespace Massif.Architecture.Tests;

/// <summary>Renaming an enum member must not change what is signed or replicated.</summary>
public sealed class WireNameTests
{
    private enum Renamed
    {
        [JsonStringEnumMemberName("old_name")]
        NewName,
        WarnOnly,
    }

    [Fact]
    public void Every_member_of_a_signed_or_replicated_enum_has_an_explicit_wire_name()
    {
        Type[] others =
        [
            typeof(NodeRole), typeof(OperatorRole), typeof(ChannelPaths), typeof(StreamClass), typeof(AlarmSeverity), typeof(ReactionMode),
        ];
        var members = typeof(AlarmState).Assembly.GetExportedTypes().Where(type => type.IsEnum).Concat(others)
            .SelectMany(type => type.GetFields(BindingFlags.Public | BindingFlags.Static));
        Assert.All(members, member => Assert.True(member.IsDefined(typeof(JsonStringEnumMemberNameAttribute)), $"{member}"));
    }

    [Fact]
    public void An_explicit_name_takes_precedence() =>
        Assert.Equal(["old_name", "warn_only"], Enum.GetValues<Renamed>().Select(YamlMap.Word));
}
