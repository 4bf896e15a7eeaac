using System.Xml;

namespace Massif.Admin;

/// <summary>Reads an event log in XES (IEEE 1849) as a stream. The events of a trace keep their order, whatever their times are.</summary>
internal sealed class XesReader(ProcessLog log, ProcessLogOptions options)
{
    private const string NameKey = "concept:name", LifecycleKey = "lifecycle:transition";
    private readonly ProcessLogTime _times = new(options.Zone, options.TimeFormat);

    /// <summary>Adds the traces of a file to the log, and returns the log.</summary>
    public ProcessLog Read(TextReader text, CancellationToken cancel)
    {
        while (text.Peek() is ' ' or '\r' or '\n') text.Read();
        using var xml = ProcessFile.OpenXml(text);
        xml.MoveToContent();
        if (xml.LocalName != "log") throw new FormatException($"is not XES: the root element is <{xml.LocalName}>");
        foreach (var child in ChildrenOf(xml))
        {
            cancel.ThrowIfCancellationRequested();
            if (child == "event") throw new FormatException($"line {LineOf(xml)}: the event belongs to no trace");
            if (child == "trace") ReadTrace(xml);
        }

        xml.Read();
        xml.MoveToContent(); // Rejects a second log in the same file.
        return log;
    }

    private static int LineOf(XmlReader xml) => ((IXmlLineInfo)xml).LineNumber;

    private static IEnumerable<string> ChildrenOf(XmlReader xml)
    {
        if (xml.IsEmptyElement) yield break;
        var depth = xml.Depth;
        while (ProcessFile.Next(xml) && xml.Depth > depth)
            if (xml.NodeType == XmlNodeType.Element && xml.Depth == depth + 1) yield return xml.LocalName;
    }

    private void ReadTrace(XmlReader xml)
    {
        var (name, steps) = ("", new List<ProcessStep>());
        foreach (var child in ChildrenOf(xml))
        {
            if (child == "event") ReadEvent(xml, steps);
            else if (xml["key"] == (options.Case ?? NameKey)) name = log.Intern(xml["value"] ?? "", LineOf(xml));
        }

        if (name.Length == 0 && options.Case is { } key) throw new FormatException($"line {LineOf(xml)}: the trace has no {key}");
        while (name.Length == 0 || log.Instances.ContainsKey(name)) name = $"{name} (trace {log.Instances.Count + 1})".TrimStart();
        var time = steps.Find(step => step.Time > 0).Time;
        foreach (var step in steps) log.Add(name, step with { Time = time = Math.Max(time, step.Time) });
    }

    private void ReadEvent(XmlReader xml, List<ProcessStep> steps)
    {
        var (line, activity, person, lifecycle, time) = (LineOf(xml), "", "", "", 0L);
        foreach (var _ in ChildrenOf(xml))
        {
            var (key, value) = (xml["key"], xml["value"] ?? "");
            if (key == (options.Activity ?? NameKey)) activity = log.Intern(value, line);
            if (key == (options.Person ?? "org:resource")) person = log.Intern(value, line);
            if (key == LifecycleKey) lifecycle = value;
            if (key != (options.Time ?? "time:timestamp")) continue;
            (time, var other) = _times.Parse(value);
            if (time == 0 || time != other)
                throw new FormatException($"line {LineOf(xml)}: '{value}' is not an ISO 8601 timestamp between 1970 and 2099");
        }

        if (activity.Length == 0) throw new FormatException($"line {line}: the event has no {options.Activity ?? NameKey}");
        if (log.Admit(lifecycle)) steps.Add(new(activity, person, time));
    }
}
