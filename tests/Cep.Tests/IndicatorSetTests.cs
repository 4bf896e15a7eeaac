using System.Net;
using System.Text;
using Massif.Query;
using Massif.Query.Intel;

namespace Massif.Cep.Tests;

public sealed class IndicatorSetTests
{
    private const string Md5 = "0123456789abcdef0123456789abcdef";

    [Theory]
    [InlineData("198.51.100.7", "::ffff:198.51.100.7", "198.51.100.70")]
    [InlineData("198.51.100.7:443", "198.51.100.7:22", "198.51.100.8:443")]
    [InlineData("198.51.100.77/26", "198.51.100.127", "198.51.100.128")]
    [InlineData("2001:DB8::/32", "http://[2001:db8:1::9]:80/x", "2001:db9::")]
    [InlineData("Evil.example.", "a.b.EVIL.example.", "notevil.example")]
    [InlineData("evil.example", "https://good.example@evil.example:8443/a", "https://evil.example@good.example/evil.example")]
    [InlineData("a.evil.example", "bob@a.evil.example", "evil.example")]
    [InlineData("hxxp://files.example/a?b", "https://FILES.example/a?b#c", "https://files.example/a")]
    [InlineData("https://files.example/", "http://files.example", "files.example")]
    [InlineData("bob@mail.example", "Bob@mail.example", "ann@mail.example")]
    [InlineData(Md5, "SHA1=00,MD5=0123456789ABCDEF0123456789ABCDEF", Md5 + "00000000")]
    public void An_indicator_matches_one_value_but_not_a_similar_one(string indicator, string match, string other)
    {
        var set = IndicatorSet.Empty.With([Entry(indicator)]);
        Assert.NotNull(Find(set, match));
        Assert.Null(Find(set, other));
    }

    [Theory]
    [InlineData("198.51.100.256")]
    [InlineData("198.51.100")]
    [InlineData("198.51.100.0/33")]
    [InlineData("198.51.100.0/")]
    [InlineData("198.51.100.0/255.255.255.0")]
    [InlineData("0.0.0.0/0")]
    [InlineData("com")]
    [InlineData("<b>a.example</b>")]
    [InlineData("")]
    public void A_mistyped_value_is_no_indicator(string text) => Assert.Null(IndicatorKey.Parse(text));

    [Fact]
    public void Random_edits_of_networks_give_the_results_of_a_linear_search()
    {
        var (random, model, set) = (new Random(1), new Dictionary<IPNetwork, uint>(), IndicatorSet.Empty);
        IPAddress Address() => new([10, (byte)random.Next(256), (byte)random.Next(2), (byte)random.Next(4)]);
        for (var round = 0; round < 20; round++)
        {
            var edits = Enumerable.Range(0, 60).Select(_ => IPNetwork.Parse(Entry($"{Address()}/{random.Next(14, 32)}").ToString()))
                .Concat(model.Keys.Take(20)).Distinct().ToDictionary(network => network, _ => (uint)random.Next(3));
            var before = set;
            set = set.With(edits.Select(edit => Entry(edit.Key.ToString(), edit.Value)));
            foreach (var (network, expires) in edits) model[network] = expires;
            Assert.Equal(model.Count(entry => entry.Value > 0), set.Count);
            Assert.Equal(TextOf(set), TextOf(before.With(before.EditsTo(set))));
            Assert.Equal(TextOf(set), TextOf(IndicatorSet.Empty.With(set.Entries.Reverse())));
            foreach (var address in Enumerable.Range(0, 200).Select(_ => Address()))
                Assert.Equal(model.Any(one => one.Value > 1 && one.Key.Contains(address)), Find(set, address.ToString()) is not null);
        }
    }

    [Fact]
    public void Conditions_that_have_no_lists_reject_the_operator()
    {
        Assert.False(EventFilter.TryParse("source.ip listed_in any", out _, out var error));
        Assert.Contains("in rules and in searches", error, StringComparison.Ordinal);
    }

    internal static Indicator Entry(string text, uint expires = Indicator.Never) => new(IndicatorKey.Parse(text), expires);

    private static Indicator? Find(IndicatorSet set, string value) => set.Find(Encoding.UTF8.GetBytes(value), time: 1);

    private static IEnumerable<string> TextOf(IndicatorSet set) => set.Entries.Select(entry => $"{entry} {entry.Expires}");
}
