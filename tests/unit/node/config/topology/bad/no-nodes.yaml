name: x
profile: lab
nodes: []
groups: []
