using System.Globalization;
using System.Net;
using System.Text.RegularExpressions;
using static Massif.Mis.Edge.Tests.Oracle.AwkwardValues;

namespace Massif.Mis.Edge.Tests.Oracle;

/// <summary>A search as a person types it, and which events that person expects. It uses no code of the product.</summary>
internal sealed record Prediction(string Search, Func<SentEvent, bool> Finds)
{
    /// <summary>A word in the names of the files, topics and certificates by which events arrive.</summary>
    public const string OfInput = "plumbing";

    /// <summary>The address from which events arrive.</summary>
    public const string Sender = "198.18.0.99";

    /// <summary>Gets searches for what only the edge says about an event and its input.</summary>
    public static IEnumerable<Prediction> OfEdge =>
        $"{OfInput} {Sender} generic unknown default rfc5424 tcp no_host notice".Split(' ').Select(word => Containing(word, word));

    /// <summary>Returns searches for the values that events can have, in random order.</summary>
    public static Prediction[] All(Random random)
    {
        List<Prediction> terms = [.. OfTexts(random), .. OfAddresses(), .. OfExpressions(), .. OfFields(random)];
        var combined = Enumerable.Range(0, 8).SelectMany(_ => Combine(random.Pick(terms), random.Pick(terms))).ToList();
        Prediction[] all = [.. terms, .. combined];
        random.Shuffle(all);
        return all;
    }

    private static IEnumerable<Prediction> Combine(Prediction one, Prediction other) =>
    [
        new($"-({one.Search})", sent => !one.Finds(sent)),
        new($"{one.Search} NOT {other.Search}", sent => one.Finds(sent) && !other.Finds(sent)),
        new($"{one.Search} OR {other.Search}", sent => one.Finds(sent) || other.Finds(sent)),
    ];

    private static IEnumerable<Prediction> OfTexts(Random random)
    {
        foreach (var word in Words.Concat(Levels))
            yield return Containing(word, InAnyCase(word, random));
        foreach (var phrase in Phrases)
            yield return Containing(phrase, Quoted(InAnyCase(phrase, random)));
        foreach (var part in Words.Concat(Phrases).Select(text => PartOf(text, random)))
            yield return Containing(part, Quoted(part));
        var excluded = random.Pick(Words);
        yield return new($"-{excluded}", sent => !Containing(excluded, "").Finds(sent));
    }

    private static IEnumerable<Prediction> OfAddresses()
    {
        foreach (var address in Addresses.Append("2001:0DB8:0:0:0:0:0:7").Append("198.51.100.70"))
            yield return new(address, sent => sent.Addresses.Contains(IPAddress.Parse(address)));
        string[] networks = ["198.51.100.0/24", "198.51.100.64/26", "192.0.0.0/4", "2001:db8::/32", "2001:db8::/64", "fe80::/10"];
        foreach (var network in networks)
            yield return new(network, sent => sent.Addresses.Any(IPNetwork.Parse(network).Contains));
    }

    private static IEnumerable<Prediction> OfExpressions()
    {
        string[] expressions =
            [@"qx-77\d+", "über(weisung|fall)", @"users\\public\\[a-z]+", @"col\tumn", "ошиб[а-я]+", "said .hullo. tw+"];
        foreach (var expression in expressions)
        {
            var regex = new Regex(expression, RegexOptions.IgnoreCase | RegexOptions.CultureInvariant);
            yield return new($"/{expression}/", sent => sent.Texts.Any(regex.IsMatch));
        }
    }

    private static IEnumerable<Prediction> OfFields(Random random)
    {
        foreach (var name in (string[])["ref", "roles", "req.by.nick", "to.addr"])
        {
            foreach (var value in (string[])[random.Pick(Words), random.Pick(Words), random.Pick(Phrases), random.Pick(Phrases)])
            {
                yield return new($"{name}={Quoted(value)}", sent => sent.ValuesOf(name).Contains(value));
                yield return new($"labels.{name}:{Quoted(value)}", sent => sent.ValuesOf(name).Contains(value));
            }

            yield return new($"{name} != \"\"", sent => sent.ValuesOf(name).Any(value => value != ""));
            yield return new($"labels.{name} == \"\"", sent => sent.ValuesOf(name).All(value => value == ""));
        }

        foreach (var name in (string[])["qty", "req.amount"])
        {
            foreach (var typed in (string[])["42", "500", "-17", "2.5", "9007199254740993"])
            {
                yield return new($"{name}={typed}", sent => sent.ValuesOf(name).Any(value => Number(value) == Number(typed)));
                yield return new($"{name}>={typed}", sent => sent.ValuesOf(name).Any(value => Number(value) >= Number(typed)));
            }
        }
    }

    private static Prediction Containing(string text, string typed) =>
        new(typed, sent => sent.Texts.Any(value => value.Contains(text, StringComparison.OrdinalIgnoreCase)));

    private static decimal Number(string text) => decimal.Parse(text, CultureInfo.InvariantCulture);

    private static string Quoted(string text) => $"\"{Regex.Replace(text, """[\\"*?]""", @"\$0")}\"";

    private static string InAnyCase(string text, Random random) => random.Pick([text, text.ToUpperInvariant(), text.ToLowerInvariant()]);

    // Fewer characters also occur in names and wrappers, which only some inputs keep.
    private static string PartOf(string text, Random random)
    {
        const int LengthMin = 5;
        var characters = text.EnumerateRunes().ToArray();
        var start = random.Next(characters.Length - LengthMin + 1);
        return string.Concat(characters[start..random.Next(start + LengthMin, characters.Length + 1)]);
    }
}
