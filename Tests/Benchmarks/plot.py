"""Draws the writes per second and the 99th percentile of several stores, by the number of clients."""
from matplotlib.figure import Figure


def draw(path: str, clients: tuple[int, ...], stores: dict[str, list[tuple[int, float, float]]]) -> None:
    """Each point of a store has the clients, the writes per second, and the 99th percentile in milliseconds."""
    figure = Figure(figsize=(9, 3.4), layout="constrained")
    rates, latencies = figure.subplots(1, 2)
    for (name, points), marker in zip(stores.items(), "os"):
        if not points:
            continue
        counts, writes, milliseconds = zip(*points)
        rates.plot(counts, writes, marker=marker, label=name)
        latencies.plot(counts, milliseconds, marker=marker)
    for axes, title in ((rates, "writes per second (more is better)"), (latencies, "99th percentile in ms (less is better)")):
        axes.set(title=title, xlabel="clients", xscale="log", ylim=(0, None))
        axes.set_xticks(clients, map(str, clients))
        axes.minorticks_off()
        axes.grid(alpha=0.3)
    rates.legend()
    figure.savefig(path)
