// <massif-chart> draws the JSON of Shared/Chart.razor with ECharts. Labels come from events, so they never pass through HTML or a
// format string: tooltips are DOM nodes, and all formatters are functions.
(() => {
  const darkScreen = matchMedia("screen and (prefers-color-scheme: dark)");
  const themes = {
    light: {
      text: "#1d2129", quiet: "#59616e", line: "#dde1e7", panel: "#ffffff",
      colors: ["#3b7fc4", "#dd7a2a", "#2f9c7c", "#c9485b", "#8666c2", "#a88f1c", "#3aa6bd", "#c263a8", "#6f9440", "#94694f", "#7d8795"],
    },
    dark: {
      text: "#e6e8ec", quiet: "#a0a8b4", line: "#343941", panel: "#1e2126",
      colors: ["#5b9bdc", "#eb9a55", "#54bd9c", "#e3707f", "#a78be0", "#cdb548", "#62c3d8", "#dd8bc6", "#93b863", "#b88c70", "#98a2b0"],
    },
  };
  const digits = { maximumFractionDigits: 2, maximumSignificantDigits: 3, roundingPriority: "morePrecision" };
  const exact = new Intl.NumberFormat("en-US", digits).format;
  const compact = new Intl.NumberFormat("en-US", { notation: "compact", ...digits }).format;
  const shorten = (text, length) => text.length > length ? `${text.slice(0, length - 1)}…` : text;
  const day = 86_400_000;

  // ECharts uses labels as keys of plain objects, so a user called __proto__ would corrupt Object.prototype.
  const safeKey = (_, value) => typeof value === "string" && value in Object.prototype ? `${value}\u200b` : value;

  function interval(step) {
    const [size, unit] = [[day, "d"], [3_600_000, "h"], [60_000, "min"]].find(([size]) => step % size === 0) ?? [1000, "s"];
    return `${step / size} ${unit}`;
  }

  function tooltip(title, rows) {
    const box = document.createElement("div");
    box.style.cssText = "max-width: 280px; white-space: normal; overflow-wrap: anywhere";
    box.append(Object.assign(document.createElement("strong"), { textContent: shorten(title, 300) }));
    for (const { color, name, value } of rows) {
      const [row, dot] = [document.createElement("div"), document.createElement("span")];
      dot.textContent = "● ";
      dot.style.color = color;
      row.append(dot, `${shorten(name, 60)}: ${Number.isFinite(value) ? exact(value) : "no value"}`);
      box.append(row);
    }
    return box;
  }

  const legend = theme => ({
    type: "scroll", bottom: 0, icon: "circle", itemWidth: 10, itemHeight: 10, textStyle: { color: theme.text },
    pageTextStyle: { color: theme.quiet }, pageIconColor: theme.text, pageIconInactiveColor: theme.line, pageIconSize: 10,
    formatter: name => shorten(name, 28),
  });

  const valueAxis = (data, theme) => ({
    type: "value", splitNumber: 3, splitLine: { lineStyle: { color: theme.line } },
    minInterval: data.series.every(series => series.points.every(point => Number.isInteger(point.value ?? 0))) ? 1 : 0,
    axisLabel: { color: theme.quiet, formatter: value => compact(value), hideOverlap: true },
  });

  const markTooltip = data => ({
    formatter: mark =>
      tooltip(mark.data.text, mark.dataType === "edge" ? [] : [{ ...mark, name: data.computed ? mark.seriesName : data.unit }]),
  });

  const cursorOf = series => series.points.some(point => point.link) ? "pointer" : "default";

  function overTime(data, theme, width) {
    const points = data.series[0]?.points ?? [];
    const [from, to] = data.step >= day ? [0, points.every(point => point.text.endsWith(" 00:00:00")) ? 10 : 16]
      : points.length * data.step > 1.1 * day ? [5, 16] : [11, data.step < 60_000 ? 19 : 16];
    // A point between two gaps has no line, so it needs its symbol.
    const line = { type: "line", symbol: "circle", symbolSize: points.length > 200 ? 3 : 5, showAllSymbol: data.computed || "auto" };
    const hasLegend = data.series.length > 1 || (data.computed && data.series[0].name !== data.unit);
    const shape = data.kind === "Lines" ? line : { type: "bar", stack: "all" };
    const name = data.step && !/\/| per /.test(data.unit) ? `${data.unit} per ${interval(data.step)}` : data.unit;
    const labels = Math.max(2, Math.floor(width / (9 * (to - from) + 40)));
    return {
      grid: { left: 44, right: 16, top: 28, bottom: hasLegend ? 48 : 24 },
      legend: { ...legend(theme), show: hasLegend },
      tooltip: {
        trigger: "axis", axisPointer: { type: "shadow" },
        formatter: marks => tooltip(`${marks[0].name} ${data.zone}`, marks.map(mark => ({ ...mark, name: mark.seriesName }))),
      },
      xAxis: {
        type: "category", data: points.map(point => point.text), axisLine: { lineStyle: { color: theme.line } },
        axisTick: { show: true, alignWithLabel: true },
        axisLabel: { color: theme.quiet, formatter: text => text.slice(from, to), interval: Math.floor(points.length / labels) },
      },
      yAxis: { ...valueAxis(data, theme), name, nameGap: 12, nameTextStyle: { color: theme.quiet, align: "left" } },
      series: data.series.map(series => ({
        ...shape, name: series.name, data: series.points, barCategoryGap: "15%", cursor: cursorOf(series),
      })),
    };
  }

  const bars = (data, theme, width) => ({
    grid: { left: 4, right: 56, top: 4, bottom: data.series.length > 1 ? 48 : 24 },
    legend: { ...legend(theme), show: data.series.length > 1 },
    tooltip: markTooltip(data),
    xAxis: valueAxis(data, theme),
    yAxis: {
      type: "category", inverse: true, triggerEvent: true, data: data.series[0]?.points.map(point => point.text),
      axisLine: { lineStyle: { color: theme.line } },
      axisLabel: { color: theme.text, interval: 0, formatter: text => shorten(text, Math.max(16, Math.floor(width / 15))) },
    },
    series: data.series.map(series => ({
      type: "bar", name: series.name, data: series.points, barMaxWidth: 16, barMinHeight: 2, itemStyle: { borderRadius: [0, 2, 2, 0] },
      label: { show: true, position: "right", color: theme.quiet, formatter: mark => exact(mark.value) }, cursor: cursorOf(series),
    })),
  });

  const pie = (data, theme) => ({
    legend: legend(theme),
    tooltip: markTooltip(data),
    series: [{
      type: "pie", radius: ["42%", "70%"], bottom: 24, minShowLabelAngle: 10, itemStyle: { borderColor: theme.panel, borderWidth: 1 },
      label: { color: theme.quiet, formatter: mark => `${Math.round(mark.percent)}%` }, labelLine: { length: 6, length2: 6 },
      data: data.series.flatMap(series => series.points).map(point => ({ ...point, name: point.text })),
    }],
  });

  const groupsOf = data => [...new Set(data.series.flatMap(series => series.points.map(point => point.group ?? series.name)))];

  // One column per series, so that the same graph always has the same layout.
  function graph(data, theme, width) {
    const columns = data.series.filter(series => series.points.length);
    const largest = Math.max(1, ...columns.flatMap(series => series.points.map(point => point.value)));
    const nodes = columns.flatMap((series, column) => series.points.map((point, row) => ({
      ...point, count: point.value, category: point.group ?? series.name, symbolSize: 10 + 10 * Math.sqrt(point.value / largest),
      value: [(column + 0.5) / columns.length, 1 - (row + 0.5) / series.points.length],
    })));
    const axis = { type: "value", show: false, min: 0, max: 1 };
    return {
      grid: { left: 0, right: 0, top: 0, bottom: 36 }, xAxis: axis, yAxis: axis,
      legend: { ...legend(theme), data: groupsOf(data) },
      tooltip: { formatter: mark => markTooltip(data).formatter({ ...mark, value: mark.data.count }) },
      series: [{
        type: "graph", coordinateSystem: "cartesian2d", data: nodes, emphasis: { focus: "adjacency" },
        edges: data.edges.map(edge => ({ ...edge, lineStyle: { type: edge.dashed ? "dashed" : "solid" } })),
        categories: groupsOf(data).map(name => ({ name })), lineStyle: { color: theme.quiet, opacity: 0.45, curveness: 0.08 },
        edgeSymbol: ["none", "arrow"], edgeSymbolSize: 6,
        label: {
          show: true, position: "bottom", distance: 1, color: theme.text, textBorderColor: theme.panel, textBorderWidth: 3,
          formatter: mark => shorten(mark.data.text, Math.floor(width / columns.length / 7)),
        },
      }],
    };
  }

  // Severities and outcomes keep their colors, whatever their rank.
  const meanings = new Map([
    ["critical", 3], ["high", 1], ["medium", 5], ["low", 0], ["failure", 3], ["success", 2], ["unknown", 10],
    ["attacker", 0], ["reachable", 3],
  ]);

  function colorsOf(data, theme) {
    const names = data.kind === "Pie" ? data.series[0]?.points.map(point => point.text)
      : data.kind === "Graph" ? groupsOf(data) : data.series.map(series => series.name);
    return names?.length && names.every(name => meanings.has(name)) ? names.map(name => theme.colors[meanings.get(name)]) : theme.colors;
  }

  const kinds = { Columns: overTime, Lines: overTime, Bars: bars, Pie: pie, Graph: graph };

  // A report has ECharts inline. The console loads it with the first chart.
  const libraryUrl = document.currentScript?.dataset.library;
  let library = null;
  const loadLibrary = () => library ??= window.echarts ? Promise.resolve() : new Promise((onload, onerror) =>
    document.head.append(Object.assign(document.createElement("script"), { src: libraryUrl, onload, onerror })));

  customElements.define("massif-chart", class extends HTMLElement {
    static observedAttributes = ["data-chart"];
    #canvas = document.createElement("div");
    #selection = document.createElement("div");
    #redraw = () => this.#draw();
    #sizes = new ResizeObserver(this.#redraw);
    #data = null;
    #wasDragged = false;
    chart = null;

    constructor() {
      super();
      this.#canvas.style.cssText = "position: absolute; inset: 0; width: 100%; height: 100%";
      this.#selection.style.cssText = "position: absolute; inset-block: 0; background: rgb(91 155 220 / 25%); pointer-events: none";
      this.attachShadow({ mode: "open" }).append(this.#canvas, this.#selection);
      this.addEventListener("pointerdown", event => this.#drag(event));
    }

    connectedCallback() {
      this.#sizes.observe(this);
      darkScreen.addEventListener("change", this.#redraw);
    }

    disconnectedCallback() {
      this.#sizes.disconnect();
      darkScreen.removeEventListener("change", this.#redraw);
      this.chart?.dispose();
      this.chart = null;
    }

    attributeChangedCallback() {
      if (this.chart) this.#draw();
    }

    async #draw() {
      await loadLibrary();
      if (!this.isConnected || !this.clientWidth) return;
      const selected = this.chart?.getOption().legend[0].selected ?? {};
      if (!this.chart) this.chart = echarts.init(this.#canvas, null, { renderer: "svg" }).on("click", mark => this.#open(mark));
      else if (this.chart.getWidth() !== this.clientWidth || this.chart.getHeight() !== this.clientHeight) this.chart.resize();
      this.#data = JSON.parse(this.dataset.chart, safeKey);
      const theme = darkScreen.matches ? themes.dark : themes.light;
      const option = kinds[this.#data.kind](this.#data, theme, this.clientWidth);
      this.chart.setOption({
        ...option, animation: false, color: colorsOf(this.#data, theme), textStyle: { fontFamily: "system-ui, sans-serif" },
        legend: { ...option.legend, selected },
        tooltip: {
          ...option.tooltip, confine: true, transitionDuration: 0, backgroundColor: theme.panel, borderColor: theme.line,
          textStyle: { color: theme.text, fontSize: 12 },
        },
      }, true);
    }

    #open(mark) {
      const link = (mark.data ?? this.#data.series[0].points[mark.dataIndex])?.link;
      if (link && !this.#wasDragged) window.Blazor?.navigateTo(link);
    }

    #drag(start) {
      this.#wasDragged = false;
      if (!this.#data?.zooms || !this.#data.step || start.button !== 0 || !this.#data.series[0]?.points.length) return;
      const left = this.getBoundingClientRect().left;
      const ends = event => [start.clientX - left, event.clientX - left].sort((one, other) => one - other);
      const dragging = new AbortController();
      const stop = () => { dragging.abort(); this.#selection.style.width = "0"; };
      addEventListener("pointercancel", stop, { signal: dragging.signal });
      addEventListener("pointermove", event => {
        const [from, to] = ends(event);
        this.#wasDragged = to - from > 6;
        Object.assign(this.#selection.style, { left: `${from}px`, width: `${to - from}px` });
      }, { signal: dragging.signal });
      addEventListener("pointerup", event => {
        stop();
        if (this.#wasDragged && this.chart) this.#zoom(ends(event));
      }, { signal: dragging.signal });
    }

    #zoom(pixels) {
      const points = this.#data.series[0].points;
      const [first, last] = pixels.map(x => this.chart.convertFromPixel({ xAxisIndex: 0 }, x))
        .map(index => Math.min(Math.max(index, 0), points.length - 1));
      const end = points[last + 1]?.time ?? points[last].time + this.#data.step; // A day can have 23 or 25 hours.
      const url = new URL(location.href);
      url.searchParams.delete("range");
      url.searchParams.set("since", new Date(points[first].time).toISOString().replace(".000", ""));
      url.searchParams.set("until", new Date(end).toISOString().replace(".000", ""));
      if (this.#data.clock === "Event") url.searchParams.delete("clock");
      if (this.#data.clock === "Arrival" && document.querySelector(".time-picker[data-has-clocks]"))
        url.searchParams.set("clock", "arrival");
      window.Blazor?.navigateTo(url.pathname + url.search);
    }
  });
})();
