using System.Globalization;
using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace Massif.Configuration;

/// <summary>Reads a YAML file into nodes with line numbers.</summary>
/// <remarks>
/// Supports only what configuration files need: maps with plain keys, lists and scalars. Anchors and tags are errors, because they make
/// a file hard to read.
/// </remarks>
public static class YamlDocument
{
    /// <summary>Largest file read, in bytes. A domain of 1,000 nodes has 0.3 MiB.</summary>
    public const long FileBytesMax = 4 * 1024 * 1024;

    internal const int DepthMax = 32;

    /// <summary>
    /// Reads a file whose root must be a map. If there is a mistake, returns null and adds the reason to <paramref name="errors"/>.
    /// </summary>
    public static YamlMap? Load(string path, ConfigErrors errors) => ReadText(path, errors) is { } text ? Parse(path, text, errors) : null;

    /// <summary>Reads the text of a file for <see cref="Parse"/>. On an error, returns null and adds the reason.</summary>
    public static string? ReadText(string path, ConfigErrors errors) => ReadText(path, errors, FileBytesMax);

    /// <summary>The same, for a kind of file that can be larger.</summary>
    public static string? ReadText(string path, ConfigErrors errors, long maxBytes)
    {
        string text;
        try
        {
            if (Directory.Exists(path))
            {
                errors.Add(path, 0, "", "is a directory, not a file");
                return null;
            }

            if (new FileInfo(path) is { Exists: true } info && info.Length > maxBytes)
            {
                errors.Add(path, 0, "", "is too large for a configuration", $"at most {maxBytes} bytes");
                return null;
            }

            text = TextEncodings.ReadFile(path);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            var isMissing = e is FileNotFoundException or DirectoryNotFoundException;
            errors.Add(path, 0, "", isMissing ? "does not exist" : $"cannot be read: {e.Message}");
            return null;
        }

        // Not in Parse: replicas must accept and reject signed texts with the same words as every earlier release.
        if (PastedText.FindError(path, text) is not { } error) return text;
        errors.Add(error);
        return null;
    }

    /// <summary>Reads a text whose root must be a map; <paramref name="file"/> is its name in messages.</summary>
    public static YamlMap? Parse(string file, string text, ConfigErrors errors) =>
        Read(file, text, errors, static reading => reading.Root());

    /// <summary>Reads a text with any number of documents, each of which must be a map; empty if there is a mistake.</summary>
    public static IReadOnlyList<YamlMap> ParseAll(string file, string text, ConfigErrors errors) =>
        Read(file, text, errors, static reading => reading.Roots()) ?? [];

    private static T? Read<T>(string file, string text, ConfigErrors errors, Func<Reading, T?> read)
        where T : class
    {
        // After a syntax error, mistakes found before it may be wrong, so they are not reported.
        var found = new ConfigErrors();
        var reading = new Reading(file, text, found, errors);
        try
        {
            var root = read(reading);
            errors.AddRange(found.Items);
            return root;
        }
        catch (YamlException e)
        {
            // The error range of the scanner ends at the fault. For an unclosed quote, it begins there.
            var place = e.Message.Contains("quoted", StringComparison.Ordinal) ? e.Start : e.End;
            errors.Add(file, (int)place.Line, "", $"is not valid YAML: {OneLine(e.Message)}");
        }
        catch (Exception e) when (e is InvalidOperationException or ArgumentException or IndexOutOfRangeException)
        {
            // The scanner of YamlDotNet throws these exceptions for some invalid texts, such as a list that is not closed.
            errors.Add(file, reading.Line, "", "is not valid YAML: a list, map or quote near this line is not closed");
        }

        return null;
    }

    private static string OneLine(string message) => message.ReplaceLineEndings(" ").TrimEnd('.');

    private sealed class Reading(string file, string text, ConfigErrors errors, ConfigErrors later)
    {
        private readonly Parser _parser = new(new StringReader(text));
        private long _values, _tagLength;

        /// <summary>Gets the line of the last item that could be read.</summary>
        public int Line => Math.Max(1, (int)(_parser.Current?.End.Line ?? 1));

        public YamlMap? Root()
        {
            _parser.Consume<StreamStart>();
            if (_parser.TryConsume<StreamEnd>(out _))
            {
                errors.Add(file, 0, "", "is empty");
                return null;
            }

            var root = Document();
            if (_parser.TryConsume<DocumentStart>(out var second))
                errors.Add(file, (int)second.Start.Line, "", "has a second document", "one document");
            return root;
        }

        public List<YamlMap>? Roots()
        {
            _parser.Consume<StreamStart>();
            var (roots, before) = (new List<YamlMap>(), errors.Count);
            while (!_parser.TryConsume<StreamEnd>(out _))
                if (Document() is { } root) roots.Add(root);
            if (roots.Count == 0 && errors.Count == before) errors.Add(file, 0, "", "is empty");
            return errors.Count == before ? roots : null;
        }

        private YamlMap? Document()
        {
            _parser.Consume<DocumentStart>();
            var root = Node(YamlPath.Root, 0);
            _parser.Consume<DocumentEnd>();
            if (root is YamlMap map) return map;
            errors.Add(file, root.Line, "", $"is {root.Kind}", "a map of keys and values");
            return null;
        }

        private YamlNode Node(YamlPath path, int depth)
        {
            var line = (int)(_parser.Current?.Start.Line ?? 0);
            if (depth > DepthMax) throw Failure("values are nested too deeply");
            if (++_values > later.MaxYamlValues)
                throw Failure(string.Create(CultureInfo.InvariantCulture, $"it has more than {later.MaxYamlValues:N0} keys and values"));
            if (_parser.TryConsume<AnchorAlias>(out _))
            {
                errors.Add(file, line, path, "refers to an anchor", "values written out");
                return new YamlScalar(line, path, "", false);
            }

            if (_parser.Accept<NodeEvent>(out var node) && (!node.Anchor.IsEmpty || !node.Tag.IsEmpty))
            {
                // The parser copies the prefix of a %TAG directive into every tag that uses it.
                if (!node.Tag.IsEmpty && (_tagLength += node.Tag.Value.Length) > 16L * text.Length) throw Failure("tags are not allowed");
                errors.Add(file, line, path, "has an anchor or a tag", "values written out");
            }

            if (_parser.TryConsume<Scalar>(out var scalar))
                return new YamlScalar(line, path, scalar.Value, scalar.Style != ScalarStyle.Plain);
            return _parser.TryConsume<SequenceStart>(out _) ? List(line, path, depth) : Map(line, path, depth);
        }

        private YamlException Failure(string message) => new(_parser.Current!.Start, _parser.Current.End, message);

        private YamlList List(int line, YamlPath path, int depth)
        {
            var items = new List<YamlNode>();
            while (!_parser.TryConsume<SequenceEnd>(out _)) items.Add(Node(path.Item(items.Count), depth + 1));
            return new YamlList(line, path, items);
        }

        private YamlMap Map(int line, YamlPath path, int depth)
        {
            _parser.Consume<MappingStart>();
            var entries = new Dictionary<string, YamlNode>(StringComparer.Ordinal);
            while (!_parser.TryConsume<MappingEnd>(out _))
            {
                var keyLine = (int)(_parser.Current?.Start.Line ?? 0);
                var key = Node(path, depth + 1) is YamlScalar name ? name.Text : null;
                if (key is null) errors.Add(file, keyLine, path, "has a key that is not a word");
                key ??= "?";
                var value = Node(path.Child(key), depth + 1);
                if (entries.TryGetValue(key, out var first))
                {
                    errors.Add(
                        file,
                        keyLine,
                        value.Location,
                        string.Create(CultureInfo.InvariantCulture, $"occurs twice; the first one is in line {first.KeyLine}"));
                    continue;
                }

                value.KeyLine = keyLine;
                // A list or map starts one line below its key, but messages should name the line of the key.
                entries.Add(key, value is YamlScalar ? value : value with { Line = keyLine });
            }

            return new YamlMap(line, path, file, entries, later);
        }
    }
}
