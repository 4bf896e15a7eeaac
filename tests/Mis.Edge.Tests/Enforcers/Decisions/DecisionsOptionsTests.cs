using System.Net;
using Massif.Configuration;
using Massif.Mis.Edge.Enforcement.Enforcers.Decisions;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Tests.Enforcers.Decisions;

/// <summary>The settings, the file of the keys, and small rules of the list.</summary>
public sealed class DecisionsOptionsTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("massif-decisions-").FullName;

    private string Node => Path.Combine(_folder, "node.yaml");

    private string Keys => Path.Combine(_folder, ComponentKeyFile.DefaultName);

    [Fact]
    public void An_empty_map_is_enough()
    {
        var options = Read("{}", out var errors);
        Assert.Empty(errors);
        Assert.Equal(new DecisionsOptions(new(IPAddress.Loopback, 7800), Keys), options);
        Assert.False(File.Exists(Keys)); // A check makes no files.
        options = Read("{listen: '[::]:8080', api_keys: keys/all}", out errors);
        Assert.Empty(errors);
        Assert.Equal(new DecisionsOptions(new(IPAddress.IPv6Any, 8080), Path.Combine(_folder, "keys/all")), options);
        Assert.Equal(options.Address, options.Listens!.Address);
    }

    [Theory]
    [InlineData("{listen: here}", "", "listen: is \"here\" (allowed: ADDRESS:PORT, as in 127.0.0.1:5514 or [::]:5514)")]
    [InlineData("{lisen: 127.0.0.1:1}", "", "lisen: unknown key (allowed: api_keys, certificate, client_ca, key, listen)")]
    [InlineData("{certificate: none.pem}", "", "key: is missing")]
    [InlineData("{}", "fw short", "api_keys: FILE:1: is not NAME KEY: a name of up to 64 of")]
    [InlineData("{}", "# a\nfw 0123456789abcdef\nfw 0123456789abcdeg", "api_keys: FILE:3: \"fw\" has two keys")]
    [InlineData("{}", "OPEN", "api_keys: FILE can be read by other users (mode 644); run: chmod 600 FILE")]
    public void An_error_is_told_with_its_line(string map, string keys, string error)
    {
        if (keys.Length > 0) RunningDecisions.WriteKeys(Keys, keys);
        if (keys == "OPEN" && !OperatingSystem.IsWindows()) File.SetUnixFileMode(Keys, (UnixFileMode)0b110_100_100);
        Read(map, out var errors);
        var expected = $"{Node}:2: decisions.{error.Replace("FILE", Keys, StringComparison.Ordinal)}";
        Assert.StartsWith(expected, Assert.Single(errors).ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void A_made_file_has_one_random_key_that_only_its_owner_can_read()
    {
        ComponentKeyFile.Make(Keys);
        var key = Assert.Single(ComponentKeyFile.Load(Keys));
        Assert.Equal("first", key.Name);
        if (!OperatingSystem.IsWindows()) Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(Keys));
        Assert.Throws<IOException>(() => ComponentKeyFile.Make(Keys));
        File.Delete(Keys);
        ComponentKeyFile.Make(Keys);
        Assert.NotEqual(key.Hash, ComponentKeyFile.Load(Keys)[0].Hash);
    }

    [Theory]
    [InlineData("00:00:00", "0s")]
    [InlineData("00:00:00.0000001", "1s")]
    [InlineData("00:00:59.5000000", "1m0s")]
    [InlineData("00:01:00", "1m0s")]
    [InlineData("03:59:49.2640326", "3h59m50s")]
    [InlineData("30.00:00:00", "720h0m0s")]
    [InlineData("-00:00:00.3000000", "0s")]
    [InlineData("-00:18:42.3000000", "-18m42s")]
    public void A_duration_has_the_form_of_Go_and_is_rounded_up_to_seconds(string duration, string text) =>
        Assert.Equal(text, Decision.DurationText(TimeSpan.Parse(duration, System.Globalization.CultureInfo.InvariantCulture)));

    [Fact]
    public void The_component_that_asked_longest_ago_is_forgotten_first()
    {
        var memory = new ComponentMemory();
        static Component Of(int number) => new($"fw{number}", "", IPAddress.Loopback, "");
        for (var i = 0; i < ComponentMemory.ComponentsMax; i++) memory.Note(Of(i), i);
        memory.Note(Of(0), 1_000);
        memory.Note(Of(-1), 1_001);
        Assert.Equal([1_000, null, 2, 1_001], new[] { 0, 1, 2, -1 }.Select(number => memory.VersionOf(Of(number))));
    }

    [Fact]
    public void Ended_blocks_are_remembered_for_a_day_and_up_to_a_limit()
    {
        var (list, now) = (new DecisionList(), DateTimeOffset.UnixEpoch);
        for (var i = 0; i < 300; i++)
        {
            list.Replace([RunningDecisions.Block($"10.{i / 256}.{i % 256}.0/24", now, TimeSpan.FromHours(1))], now);
            list.Replace([], now);
        }

        Assert.Equal(256, list.State.Ended.Count);
        Assert.Equal("10.0.44.0/24", list.State.Ended[0].Decision.Block.Range.ToString());
        now += DecisionList.EndedKept;
        list.Replace([RunningDecisions.Block("192.0.2.1", now, TimeSpan.FromHours(1))], now);
        Assert.Empty(list.State.Ended);
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    private DecisionsOptions Read(string map, out IReadOnlyList<ConfigError> found)
    {
        var errors = new ConfigErrors();
        var section = YamlDocument.Parse(Node, $"# The settings\ndecisions: {map}\n", errors)!.Map("decisions")!;
        var options = DecisionsOptions.Read(section);
        section.End();
        found = errors.Items;
        return options;
    }
}
