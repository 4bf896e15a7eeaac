using System.CommandLine;

namespace Massif.Cli;

/// <summary>Accepts the names that people guess for commands. Unlike aliases, they do not clutter help and completion.</summary>
internal static class Synonyms
{
    /// <summary>Returns a command line with the real names of its commands. A valid one is unchanged.</summary>
    public static string[] Resolve(Command parent, string[] words)
    {
        words = Rephrase(CommandPage.PathOf(parent), words);
        if (words is not [var word, .. var others] || parent.Arguments.Count > 0) return words;
        var found = NamesFor(word).Select(name => UnknownArguments.SubcommandOf(parent, name)).FirstOrDefault(child => child is not null);
        return found is null ? words : [found.Name, .. Resolve(found, others)];
    }

    /// <summary>Replaces the phrases that stand for another command below the one with this path.</summary>
    public static string[] Rephrase(string path, string[] words) => (path, words) switch
    {
        ("massif", ["block" or "blocks", "ls" or "list", .. var rest]) => ["blocks", .. rest],
        ("massif", ["source" or "sources", "ls" or "list", .. var rest]) => ["sources", .. rest],
        ("massif", ["parser" or "parsers", "ls" or "list", .. var rest]) => ["get", "parsers", .. rest],
        ("massif", ["parsers"] or ["parsers", ['-', ..], ..]) => ["get", .. words],
        ("massif user", ["add", .. var rest]) => ["set", .. rest],
        _ => words,
    };

    private static string[] NamesFor(string word) => word switch
    {
        "list" => [word, "ls"],
        "rm" or "remove" or "delete" => [word, "rm", "remove"],
        "add" or "create" => [word, "add", "create"],
        "alert" or "alerts" => [word, "alarm"],
        "case" or "cases" => [word, "incident"],
        "parser" or "parsers" => [word, "parsers", "get"],
        _ => [word, word is [.. var singular, 's'] ? singular : $"{word}s"],
    };
}
